// The page's plots. They are drawn from the same rows as its table.

/**
 * @typedef {{data: Data, state: State, answer: Answer, mode: string, rows: Row[]}} View
 *   `rows` are those of `mode`
 * @typedef {{from: number, to: number, ticks: [number, string][], isLog?: boolean}} Axis
 */

/** @param {Element} parent @param {Record<string, string | number>} attributes
 * @param {(Node | string)[]} children */
function fill(parent, attributes, children) {
  for (const [name, value] of Object.entries(attributes)) parent.setAttribute(name, String(value));
  parent.append(...children);
  return parent;
}

/** @param {string} tag @param {Record<string, string | number>} attributes @param {(Node | string)[]} children */
const html = (tag, attributes = {}, ...children) => fill(document.createElement(tag), attributes, children);

/** @param {string} tag @param {Record<string, string | number>} attributes @param {(Node | string)[]} children */
const svg = (tag, attributes = {}, ...children) =>
  fill(document.createElementNS("http://www.w3.org/2000/svg", tag), attributes, children);

/** @param {View} view @param {Row} row */
const markOf = ({answer}, row) => (!answer.rows.includes(row) ? "" : answer.fits ? "advised" : "nearest");

/** What marks a row in every view.
 * @param {View} view @param {Row} row */
function attributesOf(view, row) {
  const isOut = view.answer.need.some(clause => misses(clause, row));
  const kind = row.guarantees.includes("overlap") ? "overlaps" : "apart";
  return {"data-setting": row.name, class: `${kind} ${markOf(view, row) || (isOut ? "out" : "")}`};
}

/** A bar with its interval. One that reaches beyond the scale ends in an arrow and is told.
 * @param {Figure} figure @param {number} most */
function bar(figure, most) {
  if (!figure) return html("div", {class: "bar"}, html("span", {}, "unknown"));
  const reach = 1.1 * most, isCut = most > 0 && figure.high > reach;
  /** @param {number} value */
  const width = value => `${most > 0 ? (100 * Math.min(value, reach)) / reach : 0}%`;
  return html("div", {class: "bar"},
    html("span", {}, stalenessText(figure.value), isCut ? html("small", {}, ` to ${timeText(figure.high)}`) : ""),
    html("div", {},
      html("b", {style: `width: ${width(figure.value)}`}),
      html("i", {class: isCut ? "cut" : "",
                 style: `left: ${width(figure.low)}; width: calc(${width(figure.high)} - ${width(figure.low)})`})));
}

/** @param {View} view */
function mainPlot(view) {
  /** @type {[string, "read_ms" | "write_ms" | "fresh_after_ms"][]} */
  const panels = [[`read, p${view.data.percentile}`, "read_ms"], [`write, p${view.data.percentile}`, "write_ms"],
    ["99.9 % are fresh after", "fresh_after_ms"]];
  const most = panels.map(([, key]) => Math.max(...view.rows.map(row => row[key]?.value ?? 0)));
  return [
    html("div", {}, html("span"), ...panels.map(([title]) => html("strong", {}, title))),
    ...view.rows.map(row =>
      html("div", attributesOf(view, row), html("span", {}, row.name),
        ...panels.map(([, key], i) => bar(row[key], most[i])))),
  ];
}

/** A small plot of one row, with a band for each curve's interval.
 * @param {View} view @param {Row} row @param {Curve[]} curves @param {Axis} across @param {Axis} up
 * @param {Fault["periods"]} periods */
function panel(view, row, curves, across, up, periods = []) {
  /** @param {Axis} axis @param {number} value */
  function part(axis, value) {
    const scale = axis.isLog ? Math.log : Number, within = Math.min(axis.to, Math.max(axis.from, value));
    return (scale(within) - scale(axis.from)) / (scale(axis.to) - scale(axis.from));
  }
  /** @param {number} value */
  const x = value => 52 + 210 * part(across, value);
  /** @param {number} value */
  const y = value => 108 - 100 * part(up, value);
  /** @param {Curve} curve @param {number} column */
  const points = (curve, column) => curve.map(point => `${x(point[0])},${y(point[column])}`);
  const drawing = svg("svg", {viewBox: "0 0 280 128", role: "img", "aria-label": row.name},
    ...periods.map(({from, until}) => svg("rect", {x: x(from), width: x(until) - x(from), y: 8, height: 100})),
    ...up.ticks.flatMap(([at, text]) => [svg("path", {d: `M52 ${y(at)}h210`}),
      svg("text", {x: 48, y: y(at) + 4, "text-anchor": "end"}, text)]),
    ...across.ticks.map(([at, text]) => svg("text", {x: x(at), y: 123, "text-anchor": "middle"}, text)),
    ...curves.map((curve, i) => svg("g", {class: i === 0 ? "first" : "second"},
      svg("polygon", {points: [...points(curve, 2), ...points(curve, 3).reverse()].join(" ")}),
      svg("polyline", {points: points(curve, 1).join(" ")}))));
  return html("figure", attributesOf(view, row), html("figcaption", {}, row.name), drawing);
}

/** @param {number} from @returns {Axis} */
const shareAxis = from => ({from, to: 1, ticks: [from, (from + 1) / 2, 1].map(at => [at, shareText(at)])});

/** @param {number[]} times @returns {Axis} */
function timeAxis(times) {
  const known = times.filter(time => time > 0), powers = (known.length ? known : [1]).map(Math.log10);
  const first = Math.floor(Math.min(...powers)), last = Math.max(first + 1, Math.ceil(Math.max(...powers)));
  const ticks = Array.from({length: last - first + 1}, (_, i) => Number(`1e${first + i}`));
  return {from: 10 ** first, to: 10 ** last, isLog: true, ticks: ticks.map(at => [at, `${at}`])};
}

/** @param {View} view */
function freshnessPlots(view) {
  const points = view.rows.flatMap(row => row.curves.fresh);
  const least = Math.floor(10 * Math.min(0.9, ...points.map(point => point[2]))) / 10;
  const across = timeAxis(points.map(point => point[0]));
  return view.rows.filter(row => row.curves.fresh.length > 0)
    .map(row => panel(view, row, [row.curves.fresh], across, shareAxis(least)));
}

/** @param {View} view */
function latencyPlots(view) {
  const points = view.rows.flatMap(({curves}) => [...curves.reads, ...curves.writes]);
  const up = timeAxis(points.flatMap(point => point.slice(1)));
  /** @type {Axis} */
  const across = {from: 0, to: 4, ticks: [50, 90, 99, 99.9, 99.99].map((percent, i) => [i, `p${percent}`])};
  return view.rows.map(row => panel(view, row, [row.curves.reads, row.curves.writes], across, up));
}

/** @param {View} view */
function faultPlots(view) {
  const {seconds, periods} = view.data.faults[view.state.fault];
  /** @type {Axis} */
  const across = {from: 0, to: seconds, ticks: [0, seconds / 2, seconds].map(at => [at, `${+at.toFixed(1)} s`])};
  return view.rows.map(row => {
    const {answered, stale} = row.curves.during[view.state.fault];
    return panel(view, row, [answered, stale], across, shareAxis(0), periods);
  });
}
