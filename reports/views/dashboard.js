// The dashboard of a run under load: its key figures, and large plots over time.

/**
 * @typedef {{from: number, to: number, isDrawn: boolean, figures: Record<string, string>,
 *   clients: Record<string, number | null>[], nodes: Record<string, (number | null)[][]>}} LoadSeries
 */

const NODES_PLOTTED = 12,
  FAULTS_LISTED = 6;

/** @type {[gauge: string, title: string, unit: string][]} */
const NODE_PLOTS = [
  ["processor", "Processor", "% busy"],
  ["disk", "Disk", "% busy"],
  ["network", "Network", "% busy"],
  ["requests", "Backlog of requests", "under way or waiting"],
  ["events", "Backlog of the processor", "events that wait"],
  ["hints", "Backlog of hints", "undelivered"],
  ["repairs", "Backlog of repairs", "Merkle trees"],
];

/** @param {Curve} curve */
function peakOf(curve) {
  return Math.max(0, ...knownValues(curve));
}

/** @param {RunData} data @param {LoadSeries} load @returns {TimePlot[]} */
function clientPlots({within, service: {ramp}}, load) {
  /** @type {(...rows: [field: string, ink: string, isDashed?: boolean][]) => Curve[]} */
  const curves = (...rows) =>
    rows
      .map(([field, ink, isDashed]) => {
        const values = load.clients.map(window => window[field]);
        return {name: field.replace("_", " "), ink, isDashed, values};
      })
      .filter(peakOf);
  const met = ramp?.highest_met;
  return [
    {
      title: "Rate",
      unit: "requests/s",
      curves: curves(
        ["due", "#5f6980", true],
        ["answered", INKS.answered],
        ["late", INKS.late],
        ["failed", INKS.failed],
      ),
      limits: met ? [[met, `highest rate: ${plotNumber(met)}/s`]] : [],
    },
    {
      title: "Latency",
      unit: "ms, of answered requests",
      curves: curves(
        ["read_p50", INKS.median, true],
        ["read_p99", INKS.median],
        ["write_p50", "#d06b12", true],
        ["write_p99", "#d06b12"],
      ),
      limits: [...new Set(within)].map(time => [time / 1000, `objective: ${time / 1000} ms`]),
      mayBeLogarithmic: true,
    },
    {title: "Stale reads", unit: "% of reads", curves: curves(["stale", INKS.tail])},
  ];
}

/** @param {RunData} data @param {LoadSeries} load @returns {TimePlot[]} */
function nodePlots({hosts}, load) {
  return NODE_PLOTS.map(([gauge, title, unit]) => {
    const all = load.nodes[gauge].map((values, host) => ({
      name: hosts[host],
      ink: nodeColour(host),
      values,
    }));
    const highest = [...all].sort((a, b) => peakOf(b) - peakOf(a)).slice(0, NODES_PLOTTED);
    const isIdle = peakOf(highest[0]) <= 1 && gauge !== "processor";
    return {
      title,
      unit: unit + (all.length > NODES_PLOTTED ? `, the ${NODES_PLOTTED} highest nodes` : ""),
      curves: isIdle ? [] : all.filter(curve => highest.includes(curve)),
      least: 5,
    };
  });
}

/**
 * What undoes a fault shows as the end of its band. Another fault may strike at the same moment.
 * @param {FactRow[]} actions
 */
function withoutEnds(actions) {
  const FAULT = 11;
  const lasting = actions.filter(([at, until]) => until > at);
  const ends = new Set(lasting.map(action => `${action[FAULT]} ${action[1]}`));
  return actions.filter(
    action => action[1] > action[0] || !ends.has(`${action[FAULT]} ${action[0]}`),
  );
}

/** @param {FactRow[]} faults */
function faultList(faults) {
  const told = faults.slice(0, FAULTS_LISTED).map(([at, until, , , , , , text]) => {
    const [first, last] = [at, until].map(time => +(time / 1e6).toFixed(2));
    return `${first}${last > first ? ` to ${last}` : ""}\u00a0s: ${withRanges(text)}`;
  });
  if (faults.length > told.length) told.push(`${faults.length - told.length} more`);
  return told.length > 0 && html("p", html("mark", "Faults"), " " + told.join("; "));
}

/**
 * @param {HTMLElement} parent It must be visible, because the plots take their width from it.
 * @param {RunData & {load: LoadSeries}} data
 * @param {(at: number) => void} open Shows the timeline at this moment.
 */
function showDashboard(parent, data, open) {
  const {load} = data,
    grid = html("div.plots", html("figure"));
  const actions = data.facts.filter(
    ([at, until, kind]) => kind === FACT.fault && at < load.to && Math.max(at, until) >= load.from,
  );
  const faults = withoutEnds(actions);
  const plots = [...clientPlots(data, load), ...nodePlots(data, load)];
  const empty = plots.filter(plot => !plot.curves.length).map(plot => plot.title.toLowerCase());
  const figures = Object.entries(load.figures).map(([label, text]) =>
    html("div", html("dt", label), html("dd", text)),
  );
  parent.replaceChildren(
    ...present([
      html("dl", ...figures),
      faultList(faults),
      html("p", "Click a plot to open the timeline at that moment."),
      grid,
      empty.length > 0 && html("p", `Left out, with next to nothing to show: ${empty.join(", ")}.`),
    ]),
  );
  const frame = {from: load.from, to: load.to, faults, width: grid.children[0].clientWidth, open};
  grid.replaceChildren(...plots.flatMap(plot => (plot.curves.length ? timePlot(plot, frame) : [])));
}
