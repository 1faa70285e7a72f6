// One plot of the dashboard: curves over time, with faults shaded and limits marked.

/**
 * @typedef {{name: string, ink: string, values: (number | null | undefined)[], isDashed?: boolean}}
 *   Curve Its values cut the time into equal windows.
 * @typedef {{title: string, unit: string, curves: Curve[], limits?: [number, string][],
 *   least?: number, mayBeLogarithmic?: boolean}} TimePlot The scale reaches at least up to `least`.
 * @typedef {{from: number, to: number, faults: FactRow[], width: number,
 *   open: (at: number) => void}} PlotFrame
 * @typedef {(value: number) => number} Projection
 */

const PLOT = {height: 230, left: 52, right: 14, top: 16, bottom: 206};

/** @param {number} value */
function plotNumber(value) {
  return value.toLocaleString("en", {maximumSignificantDigits: 3});
}

/** @param {Curve} curve */
function knownValues(curve) {
  return curve.values.flatMap(value => value ?? []);
}

/**
 * Round numbers from 0 until they pass `most`.
 * @param {number} most
 * @param {number} least step
 */
function roundSteps(most, least) {
  const unit = 10 ** Math.floor(Math.log10(least));
  const step = unit * ([1, 2, 5].find(factor => factor * unit >= least) ?? 10);
  return Array.from({length: Math.ceil(most / step - 1e-9) + 1}, (_, place) => place * step);
}

/** @param {TimePlot} plot @returns {[ticks: number[], y: Projection]} */
function verticalScale({curves, limits = [], least = 0, mayBeLogarithmic}) {
  const values = [...curves.flatMap(knownValues), ...limits.map(limit => limit[0])];
  const low = Math.min(...values),
    high = Math.max(least, ...values) || 1;
  const isLogarithmic = mayBeLogarithmic && low > 0 && high > 20 * low;
  const ticks = isLogarithmic ? [10 ** Math.floor(Math.log10(low))] : roundSteps(high, high / 5);
  while (isLogarithmic && ticks[ticks.length - 1] < high) ticks.push(10 * ticks[ticks.length - 1]);
  const warp = isLogarithmic ? Math.log : Number;
  const [first, last] = [warp(ticks[0]), warp(ticks[ticks.length - 1])];
  const height = PLOT.bottom - PLOT.top;
  return [ticks, value => PLOT.bottom - (height * (warp(value) - first)) / (last - first)];
}

/** @param {Curve} curve @param {number} right @param {Projection} y */
function curvePath({values, ink, isDashed}, right, y) {
  const points = values.map((value, place) => {
    if (value == null) return "";
    const left = PLOT.left + ((place + 0.5) / values.length) * (right - PLOT.left);
    return `${values[place - 1] == null ? "M" : "L"}${left.toFixed(1)} ${y(value).toFixed(1)}h0`;
  });
  return svg("path", {d: points.join(""), stroke: ink, class: isDashed ? "dashed" : ""});
}

/** @param {PlotFrame} frame @param {Projection} x */
function faultBands({from, to, faults}, x) {
  const bands = faults.map(([at, until]) => {
    const left = x(Math.max(at, from));
    const width = Math.max(2, x(Math.min(until, to)) - left);
    return svg("rect", {x: left, y: PLOT.top, width, height: PLOT.bottom - PLOT.top});
  });
  return svg("g", {class: "faults"}, ...bands);
}

/** @param {TimePlot} plot @param {PlotFrame} frame */
function plotPicture(plot, frame) {
  const {from, to, width} = frame,
    right = width - PLOT.right;
  const x = (/** @type {number} */ at) =>
    PLOT.left + ((at - from) / (to - from)) * (right - PLOT.left);
  const [ticks, y] = verticalScale(plot);
  const level = (/** @type {number} */ value, kind = "") =>
    svg("line", {x1: PLOT.left, x2: right, y1: y(value), y2: y(value), class: kind});
  const times = roundSteps(to, ((to - from) * 60) / width).filter(at => at >= from && at <= to);
  return svg(
    "svg",
    {width, height: PLOT.height, role: "img", "aria-label": `${plot.title} over time`},
    faultBands(frame, x),
    ...ticks.flatMap(tick => [
      level(tick),
      svg("text", {x: PLOT.left - 6, y: y(tick) + 4, "text-anchor": "end"}, plotNumber(tick)),
    ]),
    ...times.map(at =>
      svg("text", {x: x(at), y: PLOT.bottom + 17, "text-anchor": "middle"}, `${at / 1e6} s`),
    ),
    ...plot.curves.map(curve => curvePath(curve, right, y)),
    ...(plot.limits ?? []).flatMap(([value, words], place) => {
      const [left, anchor] = place % 2 ? [right - 4, "end"] : [PLOT.left + 4, "start"];
      const label = {x: left, y: y(value) - 4, "text-anchor": anchor, class: "limit"};
      return [level(value, "limit"), svg("text", label, words)];
    }),
  );
}

/**
 * The legend has the values at the pointer.
 * @param {TimePlot} plot
 * @param {PlotFrame} frame
 */
function timePlot(plot, frame) {
  const picture = plotPicture(plot, frame),
    moment = html("small"),
    readings = plot.curves.map(() => html("b"));
  const shareAt = (/** @type {MouseEvent} */ event) => {
    const left = event.clientX - picture.getBoundingClientRect().left - PLOT.left;
    return Math.max(0, Math.min(0.9999, left / (frame.width - PLOT.left - PLOT.right)));
  };
  const timeAt = (/** @type {number} */ share) => frame.from + share * (frame.to - frame.from);
  const read = (/** @type {number} */ share) => {
    moment.textContent = share < 0 ? "" : ` at ${timeText(timeAt(share))}`;
    plot.curves.forEach(({values}, place) => {
      const value = values[Math.floor(share * values.length)];
      readings[place].textContent = value == null ? "" : " " + plotNumber(value);
    });
  };
  picture.onpointermove = event => read(shareAt(event));
  picture.onpointerleave = () => read(-1);
  picture.onclick = event => frame.open(timeAt(shareAt(event)));
  const names = plot.curves.map(({name, ink, isDashed}, place) => {
    const sample = styled(html("i"), {borderTop: `2px ${isDashed ? "dashed" : "solid"} ${ink}`});
    return html("span", sample, name, readings[place]);
  });
  const heading = html("h2", plot.title, html("small", ` ${plot.unit}`), moment);
  return html("figure", heading, picture, html("figcaption", ...names));
}
