// The head of a run's page: its verdict, its objectives, and the figures of its clients and nodes.

/**
 * @typedef {{
 *   objectives: {objective: string, at_least_percent: number, measured_percent: number,
 *     due: number, good: number, met: boolean}[],
 *   ramp?: {highest_met: number},
 *   clients: {name: string, figures: Record<string, number>}[],
 *   nodes: {name: string, processor_percent: number, disk_percent: number,
 *     network_percent: number, saturated: string[]}[]}} Service
 */

/** What applications lose: each metric, its heading, and the metric that shows that a group has it. */
const HARMS = [
  ["updates_discarded", "updates discarded", "updates_discarded"],
  ["cart_items_missing", "cart items missing", "cart_items_added"],
  ["rate_limit_overshoot_max", "most beyond the limit", "rate_limit_admitted"],
  ["locks_held_twice", "locks held twice", "locks_granted"],
  ["sessions_ended_early", "sessions ended early", "session_checks"],
];
const LATENCIES = [
  ["read_microseconds_p50", "read median"],
  ["read_microseconds_p99", "read 99 %"],
  ["write_microseconds_p50", "write median"],
  ["write_microseconds_p99", "write 99 %"],
];

/** @param {string} id @param {string[]} heads @param {Child[][]} rows */
function fillTable(id, heads, rows) {
  byId(id).replaceChildren(...tableRows(heads, rows));
  byId(id).hidden = !rows.length;
}

/** @param {Service["clients"]} clients */
function showGroups(clients) {
  const harms = HARMS.filter(([, , sign]) => clients.some(group => group.figures[sign] > 0));
  const more = [...LATENCIES, ...harms].map(([, head]) => head);
  fillTable(
    "groups",
    ["clients", "requests", "unanswered", "stale reads", ...more],
    clients.map(({name, figures}) => [
      name,
      countText(figures.requests_due),
      countText(figures.requests_unanswered),
      figures.reads ? countText(figures.stale_reads) : "\u2013",
      ...LATENCIES.map(([metric]) =>
        figures[metric] ? `${(figures[metric] / 1000).toFixed(1)} ms` : "\u2013",
      ),
      ...harms.map(([metric]) => countText(figures[metric])),
    ]),
  );
}

/** @param {Service} service */
function showService({objectives, clients, nodes}) {
  fillTable(
    "objectives",
    ["objective", "at least", "measured", "missed", "of", ""],
    objectives.map(one => [
      one.objective,
      `${one.at_least_percent} %`,
      one.due ? `${one.measured_percent} %` : "\u2013",
      countText(one.due - one.good),
      countText(one.due),
      one.met ? html("span.met", "met") : html("span.missed", "missed"),
    ]),
  );
  showGroups(clients);
  fillTable(
    "machines",
    ["node", "processor busy", "disk busy", "network busy", "saturated"],
    nodes.map(node => [
      node.name,
      percentText(node.processor_percent / 100),
      percentText(node.disk_percent / 100),
      percentText(node.network_percent / 100),
      node.saturated.length ? html("span.missed", node.saturated.join(", ")) : "\u2013",
    ]),
  );
  byId("service").hidden = !clients.length && !nodes.length;
}

/** @param {RunData} data */
function showVerdict({scenario, seed, verdict, property, end, proves, service, facts, hosts}) {
  const failure =
    {figures: "a metric is out of its bounds", objectives: "an objective is missed"}[property] ??
    `${property} at ${(end / 1e6).toFixed(6)}\u00a0s`;
  document.title = `${scenario}, seed ${seed}`;
  Object.assign(byId("verdict"), {textContent: verdict.replaceAll("_", " "), className: verdict});
  const saturated = [...new Set(service.nodes.flatMap(node => node.saturated))].join(" and ");
  byId("title").textContent =
    document.title + (property && `: ${failure}`) + (saturated && ` (${saturated} saturated)`);
  byId("proves").textContent = proves && `Claim: ${proves}`;
  showService(service);
  byId("output").textContent = facts
    .filter(fact => fact[9]?.[0] === PROGRAM_OUTPUT)
    .map(fact => fact[7].replace("prints:", `${hosts[fact[3]]} |`))
    .join("\n");
  byId("printed").hidden = !byId("output").textContent;
}
