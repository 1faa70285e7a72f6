// The answer to the need that the page's reader has set. It narrows the rows as tradeoff_answer.c
// does, by the costs that tradeoff_json.c gives each row.

/**
 * @typedef {{value: number, low: number, high: number} | null} Figure null: too few samples
 * @typedef {"met" | "likely" | "doubtful" | "missed" | "unknown"} Verdict
 * @typedef {{verdict: Verdict, figure: Figure, text: string}} Result
 * @typedef {number[][]} Curve each point has x, value, low and high
 * @typedef {{answered: Figure, reads: Figure, writes: Figure, stale: Figure}} InFault
 * @typedef {{setting: string, name: string, n: number, r: number | string, w: number | string,
 *   mode: string, in_use: boolean, steps: string, guarantees: string[], refuses: string | null,
 *   results: Result[], read_median_ms: Figure, write_median_ms: Figure, read_ms: Figure,
 *   write_ms: Figure, fresh_after_ms: Figure, bytes_per_request: number,
 *   during: Record<string, InFault>, beaten_by: string | null, costs: Figure[], guaranteed: string,
 *   measured: string, cost: string, compared: string, nearness: Record<string, number>,
 *   curves: {fresh: Curve, reads: Curve, writes: Curve,
 *            during: Record<string, {answered: Curve, stale: Curve}>}}} Row
 * @typedef {{text: string, clients_on_both_sides: boolean, seconds: number,
 *   periods: {from: number, until: number}[]}} Fault
 * @typedef {{answer: {ruled_out: string}, keyspace: string, minimise: string, percentile: number, settings: Row[],
 *   need: {text: string, guarantee: string | null, at_most: boolean, bounds_node_down: boolean}[],
 *   faults: Record<string, Fault>,
 *   choices: {guarantees: Record<string, string>, node_down: number,
 *             costs: Record<string, {text: string, criteria: number[], ties: number[]}>}}} Data
 * @typedef {Record<string, string>} State the value of each control by its name, and the sort order
 * @typedef {{text: string, atMost: boolean, resultOf: (row: Row) => Result}} Clause
 * @typedef {{need: Clause[], rows: Row[], fits: boolean, fitting: number, fragile: number, alike: number}} Answer
 */

/** @param {number} value @returns {Figure} */
const exactly = value => ({value, low: value, high: value});

/** @param {number} ms */
const timeText = ms => `${ms.toFixed(ms < 0.995 ? 2 : ms < 99.5 ? 1 : 0)} ms`;

/** @param {number} ms */
const stalenessText = ms => (ms === 0 ? "at once" : timeText(ms));

/** Rounded down, so that 100 % means all.
 * @param {number} share */
const shareText = share => `${Math.floor(share * 1000 + 1e-6) / 10} %`;

/** Rounded up, so that 0 % means none.
 * @param {number} share */
const staleText = share => `${Math.abs(Math.ceil(share * 1000 - 1e-6)) / 10} %`;

/**
 * A bound of the reader's own. No interval can confirm 100 %, so that is met if no request failed.
 * @param {string} text @param {boolean} atMost @param {number} limit
 * @param {(row: Row) => Figure} figureOf @param {(value: number) => string} format
 * @returns {Clause}
 */
function bound(text, atMost, limit, figureOf, format) {
  /** @param {number} value */
  const holds = value => (atMost ? value <= limit : value >= limit);
  /** @param {Row} row @returns {Result} */
  function resultOf(row) {
    const figure = figureOf(row);
    if (!figure) return {verdict: "unknown", figure, text: "too few samples"};
    const [low, high] = [holds(figure.low), holds(figure.high)];
    const range = figure.low < figure.high ? ` (${format(figure.low)} to ${format(figure.high)})` : "";
    /** @type {Verdict} */
    let verdict = (low && high) || (!atMost && limit === 1) ? "met" : "likely";
    if (!holds(figure.value)) verdict = low || high ? "doubtful" : "missed";
    return {verdict, figure, text: format(figure.value) + range};
  }
  return {text, atMost, resultOf};
}

/** @param {string} name @param {string} text @returns {Clause} */
function guarantee(name, text) {
  return {
    text,
    atMost: false,
    resultOf(row) {
      const holds = row.guarantees.includes(name);
      return {verdict: holds ? "met" : "missed", figure: exactly(row.nearness[name]), text: ""};
    },
  };
}

/** @param {Data} data @param {State} state @returns {Clause[]} */
function needOf(data, state) {
  const {read, write, fresh, answered, n, fault} = state;
  const share = `${data.percentile} % of`;
  return [
    ...Object.entries(data.choices.guarantees).map(([name, text]) => state[name] && guarantee(name, text)),
    ...data.need.map(({text, at_most}, i) =>
      state["objective" + i] && {text, atMost: at_most, resultOf: (/** @type {Row} */ row) => row.results[i]}),
    read && bound(`${share} reads within ${read} ms`, true, +read, row => row.read_ms, timeText),
    write && bound(`${share} writes within ${write} ms`, true, +write, row => row.write_ms, timeText),
    fresh && bound(`99.9 % of reads are fresh ${fresh} ms after a write`, true, +fresh,
      row => row.fresh_after_ms, timeText),
    answered && bound(`${answered} % of requests answered while ${data.faults[fault].text}`, false,
      +answered / 100, row => row.during[fault].answered, shareText),
    n && bound(`at most ${n} copies of the data`, true, +n, row => exactly(row.n), String),
  ].flatMap(clause => clause || []);
}

/** @param {Clause} clause @param {Row} row */
const misses = (clause, row) => ["missed", "unknown"].includes(clause.resultOf(row).verdict);

/** @param {Clause} clause @param {Row} row */
const reaches = (clause, row) => ["met", "likely"].includes(clause.resultOf(row).verdict);

/**
 * The rows whose cost may be the least. No advice rests on a figure that is unknown, unless it is
 * so for all.
 * @param {Row[]} rows @param {(row: Row) => Figure} costOf @param {(row: Row) => boolean} isSafe
 */
function narrow(rows, costOf, isSafe = () => false) {
  const known = rows.flatMap(row => costOf(row) ?? []);
  if (known.length === 0) return rows;
  const best = known.reduce((best, cost) => (cost.value < best.value ? cost : best));
  return rows.filter(row => isSafe(row) || (costOf(row)?.low ?? Infinity) <= best.high);
}

/** @param {Row[]} rows @param {Clause} clause */
function narrowByClause(rows, clause) {
  /** @param {Row} row */
  function distance(row) {
    const {figure} = clause.resultOf(row);
    return figure && !clause.atMost ? {value: -figure.value, low: -figure.high, high: -figure.low} : figure;
  }
  return narrow(rows, distance, row => reaches(clause, row));
}

/** @param {Row[]} rows @param {number} criterion */
const narrowByCost = (rows, criterion) => narrow(rows, row => row.costs[criterion]);

/** One row that meets the need, or up to three that miss different parts of it.
 * @param {Data} data @param {State} state @returns {Answer} */
function answerOf(data, state) {
  const need = needOf(data, state), {criteria, ties} = data.choices.costs[state.minimise];
  /** @type {Answer} */
  const answer = {need, rows: [], fits: false, fitting: 0, fragile: 0, alike: 0};
  /** @param {Row} row */
  const missed = row => need.filter(clause => misses(clause, row));
  const boundsNodeDown = (state.answered && state.fault === "node_down") ||
    data.need.some((clause, i) => clause.bounds_node_down && state["objective" + i]);
  let left = data.settings.filter(row => !state.mode || row.mode === state.mode);
  while (left.length > 0 && answer.rows.length < 3) {
    const fewest = Math.min(...left.map(row => missed(row).length));
    const nearest = left.filter(row => missed(row).length === fewest);
    const near = need.reduce(narrowByClause, nearest);
    const robust = boundsNodeDown ? near : narrowByCost(near, data.choices.node_down);
    const cheapest = criteria.reduce(narrowByCost, robust);
    const [chosen] = ties.reduce(narrowByCost, cheapest);
    answer.rows.push(chosen);
    if (fewest === 0)
      Object.assign(answer, {fits: true, fitting: nearest.length, fragile: near.length - robust.length, alike: cheapest.length});
    left = left.filter(row => !missed(chosen).every(clause => misses(clause, row)));
  }
  return answer;
}
