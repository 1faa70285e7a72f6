// The page: one state, which its address keeps, and the views that are drawn from it.

/** @param {string} id */
const byId = id => /** @type {HTMLElement} */ (document.getElementById(id));
const controls = () => [.../** @type {NodeListOf<HTMLInputElement>} */ (byId("need").querySelectorAll("[name]"))];

// --- the answer

/** @param {string} heading @param {string} text */
const entry = (heading, text) => [html("dt", {class: heading.toLowerCase().replace(" ", "-")}, heading), html("dd", {}, text)];

/** @param {Clause[]} clauses @param {Row} row */
const clauseEntries = (clauses, row) =>
  clauses.flatMap(clause => {
    const {verdict, text} = clause.resultOf(row);
    return entry(verdict[0].toUpperCase() + verdict.slice(1), clause.text + (text && ": " + text));
  });

/** @param {View} view @param {Row} row */
function whyText({data, state, answer}, row) {
  const {fitting, fragile, alike, need} = answer, {text: cost, criteria} = data.choices.costs[state.minimise];
  let text = `${fitting} ${fitting === 1 ? "choice meets" : "choices meet"} the need.`;
  if (fragile > 0) text += ` Left out for failing more requests with one node down: ${fragile}.`;
  if (fitting > 1 && !row.costs[criteria[0]])
    text += ` Their ${cost} is unknown: take more seeds.`;
  else if (alike > 1) text += ` This is one of ${alike} with the least ${cost}, within the noise.`;
  else if (fitting - fragile > 1) text += ` This one has the least ${cost}.`;
  if (need.some(clause => clause.resultOf(row).verdict !== "met"))
    text += " A limit lies within the noise, so more seeds may change the answer.";
  return text;
}

/** @param {View} view */
function answerView(view) {
  const {need, rows, fits} = view.answer, [row] = rows;
  if (!fits)
    return [html("h2", {}, "No measured setting meets the need. The nearest:"),
      ...rows.flatMap(near => [html("h3", {}, near.setting),
        html("dl", {}, ...clauseEntries(need.filter(clause => !reaches(clause, near)), near),
          ...entry("Guaranteed", near.guaranteed))])];
  const measured = need.filter(clause => clause.resultOf(row).text);
  const {ruled_out} = view.data.answer;
  return [
    html("h2", {}, row.in_use ? "Keep " : "Use ", html("b", {}, row.setting), ` for keyspace ${view.data.keyspace}`),
    html("dl", {}, ...entry("Why", whyText(view, row)),
      ...(ruled_out && !row.refuses ? entry("Ruled out", ruled_out) : []), ...clauseEntries(measured, row),
      ...entry("Guaranteed", row.guaranteed), ...entry("Measured", row.measured), ...entry("Cost", row.cost)),
    html("pre", {}, row.steps),
  ];
}

// --- the grid and the table

/** @param {View} view @param {Row | undefined} row */
function gridCell(view, row) {
  if (!row) return html("td");
  const {answered} = row.during[view.state.fault], [time] = row.costs;
  return html("td", attributesOf(view, row), html("b", {}, markOf(view, row)),
    html("span", {}, time ? timeText(time.value / 1e6) : "unknown"), " ",
    html("span", {class: answered && answered.value < 0.99 ? "poor" : ""},
      answered ? shareText(answered.value) : "unknown"));
}

/** Settings with DW, PR or PW have no cell.
 * @param {View} view */
function gridView(view) {
  const plain = view.rows.filter(row => row.name.endsWith(`R=${row.r} W=${row.w}`));
  return [...new Set(plain.map(row => row.n))].map(n => {
    const rows = plain.filter(row => row.n === n);
    const [rs, ws] = [rows.map(row => row.r), rows.map(row => row.w)].map(all => [...new Set(all)].sort());
    return html("table", {class: "grid"}, html("caption", {}, `N=${n}`),
      html("tr", {}, html("th"), ...ws.map(w => html("th", {scope: "col"}, `W=${w}`))),
      ...rs.map(r => html("tr", {}, html("th", {scope: "row"}, `R=${r}`),
        ...ws.map(w => gridCell(view, rows.find(row => row.r === r && row.w === w))))));
  });
}

/**
 * @typedef {{title: string, figureOf: (row: Row) => Figure, format: (value: number) => string,
 *   moreIsBetter?: boolean}} Column
 * @param {Data} data @param {string} fault @returns {Column[]}
 */
function columnsOf(data, fault) {
  /** @param {string} title @param {string} name @returns {Column} */
  const promise = (title, name) => ({title, moreIsBetter: true,
    figureOf: row => exactly(+row.guarantees.includes(name)), format: holds => (holds ? "yes" : "no")});
  return [
    promise("fresh reads", "fresh_reads"),
    promise("survives a lost disk", "survives_disk_loss"),
    {title: "traffic per request", figureOf: row => exactly(row.bytes_per_request), format: bytes => `${bytes} B`},
    {title: "read median", figureOf: row => row.read_median_ms, format: timeText},
    {title: `read p${data.percentile}`, figureOf: row => row.read_ms, format: timeText},
    {title: "write median", figureOf: row => row.write_median_ms, format: timeText},
    {title: `write p${data.percentile}`, figureOf: row => row.write_ms, format: timeText},
    {title: "99.9 % are fresh after", figureOf: row => row.fresh_after_ms, format: stalenessText},
    {title: "requests answered", figureOf: row => row.during[fault].answered, format: shareText, moreIsBetter: true},
    {title: "reads answered", figureOf: row => row.during[fault].reads, format: shareText, moreIsBetter: true},
    {title: "writes answered", figureOf: row => row.during[fault].writes, format: shareText, moreIsBetter: true},
    {title: "stale 1\u00a0s after a write", figureOf: row => row.during[fault].stale, format: staleText},
  ];
}

/** @param {Column} column @param {Row} row */
function tableCell({figureOf, format}, row) {
  const figure = figureOf(row);
  if (!figure) return html("td", {}, "\u2013");
  const [low, high] = [figure.low, figure.high].map(end => parseFloat(format(end)) || 0);
  const range = low < high ? `${low}\u2013${high}` : "";
  return html("td", {}, html("span", {}, format(figure.value)), html("small", {}, range));
}

/** @param {View} view @param {Row} row */
function rowHead(view, row) {
  const missed = view.answer.need.filter(clause => misses(clause, row)).map(clause => clause.text);
  const notes = [markOf(view, row), row.in_use ? "in use" : "", row.beaten_by ? `beaten by ${row.beaten_by}` : ""];
  return html("th", {scope: "row", title: `${row.guaranteed} ${row.compared}`}, row.name,
    html("small", {}, notes.filter(Boolean).join(", ")),
    html("small", {}, missed.length ? `misses: ${missed.join("; ")}` : ""));
}

/** `sort` is a column's number, from 1 on, and negative for the worst first. Unknown figures stay last.
 * @param {Row[]} rows @param {Column[]} columns @param {number} sort */
function sorted(rows, columns, sort) {
  const column = columns[Math.abs(sort) - 1];
  if (!column) return rows;
  const sign = Math.sign(sort) * (column.moreIsBetter ? -1 : 1);
  /** @param {Row} row */
  const rank = row => sign * (column.figureOf(row)?.value ?? sign * Number.MAX_VALUE);
  return [...rows].sort((a, b) => rank(a) - rank(b));
}

/** @param {View} view */
function tableView(view) {
  const {data, state} = view, columns = columnsOf(data, state.fault), sort = +state.sort;
  /** @param {Column} column @param {number} place */
  function head({title, moreIsBetter = false}, place) {
    const order = Math.abs(sort) !== place ? "none" : sort > 0 === moreIsBetter ? "descending" : "ascending";
    return html("th", {scope: "col", "aria-sort": order},
      html("button", {id: `sort${place}`, value: sort === place ? -place : place}, title));
  }
  /** @param {number} colspan @param {string} title */
  const group = (colspan, title) => html("th", {scope: "colgroup", colspan}, title);
  return [
    html("thead", {},
      html("tr", {}, html("th"), group(2, "guaranteed"), group(6, "without faults"),
        group(4, `while ${data.faults[state.fault].text}`)),
      html("tr", {}, html("th", {scope: "col"}, html("button", {id: "sort0", value: 0}, "setting")),
        ...columns.map((column, i) => head(column, i + 1)))),
    html("tbody", {}, ...view.rows.map(row =>
      html("tr", attributesOf(view, row), rowHead(view, row), ...columns.map(column => tableCell(column, row))))),
  ];
}

// --- the state

/** The scenario's need.
 * @param {Data} data @returns {State} */
function firstState(data) {
  const asked = data.need.map((clause, i) => [clause.guarantee ?? "objective" + i, "on"]);
  return {...Object.fromEntries(asked), fault: "node_down", minimise: data.minimise, sort: "0"};
}

/** An address may be that of an earlier page, with choices that this one lacks.
 * @param {Data} data @returns {State} */
function stateOfAddress(data) {
  const first = firstState(data), given = new URLSearchParams(location.hash.slice(1));
  if (!given.has("sort")) return first;
  /** @type {State} */
  const state = {sort: given.get("sort") ?? "0"};
  for (const control of controls()) {
    const value = given.get(control.name) ?? "";
    if (control.type !== "checkbox") control.value = value;
    state[control.name] = control.type === "checkbox" ? value : control.value;
  }
  return {...state, fault: state.fault || first.fault, minimise: state.minimise || first.minimise};
}

/** @param {Data} data */
function addControls(data) {
  /** @param {string} name @param {string} text */
  const box = (name, text) => html("label", {}, html("input", {type: "checkbox", name}), text);
  /** @param {string} id @param {string[][]} options */
  const offer = (id, options) => byId(id).append(...options.map(([value, text]) => html("option", {value}, text)));
  byId("guarantees").append(...Object.entries(data.choices.guarantees).map(([name, text]) => box(name, text)));
  byId("objectives").append(...data.need.flatMap(({guarantee, text}, i) => (guarantee ? [] : box("objective" + i, text))));
  offer("mode", [...new Set(data.settings.map(row => row.mode))].map(mode => [mode, mode]));
  offer("fault", Object.entries(data.faults).map(([name, {text}]) => [name, text]));
  offer("minimise", Object.entries(data.choices.costs).map(([name, {text}]) => [name, text]));
}

/** @param {Data} data @param {State} state */
function draw(data, state) {
  const answer = answerOf(data, state), {mode} = answer.rows[0], fault = data.faults[state.fault];
  const rows = sorted(data.settings.filter(row => row.mode === mode), columnsOf(data, state.fault), +state.sort);
  const view = {data, state, answer, mode, rows}, focused = document.activeElement?.id;
  const views = {answer: answerView, plot: mainPlot, grids: gridView, figures: tableView,
    freshness: freshnessPlots, latency: latencyPlots, availability: faultPlots};
  const words = {mode, percentile: `${data.percentile}`,
    fault: fault.text + (fault.clients_on_both_sides ? ", with clients on both sides" : "")};
  for (const [id, viewOf] of Object.entries(views)) byId(id).replaceChildren(...viewOf(view));
  for (const [name, text] of Object.entries(words))
    for (const place of document.querySelectorAll(`[data-word=${name}]`)) place.textContent = text;
  if (focused) byId(focused).focus();
}

/** @param {Data} data */
function startPage(data) {
  /** @type {State} */
  let state = {};
  /** @param {State} next */
  function change(next) {
    state = next;
    history.replaceState(null, "", "#" + new URLSearchParams(Object.entries(state).filter(([, value]) => value)));
    draw(data, state);
  }
  /** @param {State} next */
  function restore(next) {
    for (const control of controls()) {
      if (control.type === "checkbox") control.checked = Boolean(next[control.name]);
      else control.value = next[control.name] ?? "";
    }
    change(next);
  }
  addControls(data);
  byId("need").oninput = ({target}) => {
    const {name, type, checked, value} = /** @type {HTMLInputElement} */ (target);
    change({...state, [name]: type === "checkbox" && !checked ? "" : value});
  };
  byId("figures").onclick = ({target}) => {
    if (target instanceof HTMLButtonElement) change({...state, sort: target.value});
  };
  byId("again").onclick = () => restore(firstState(data));
  onpageshow = onhashchange = () => restore(stateOfAddress(data));
  onbeforeprint = () => document.querySelectorAll("details").forEach(details => (details.open = true));
  byId("views").hidden = false;
  restore(stateOfAddress(data));
}
