// The storage view: a node's commit log, memtable and SSTables, and a lookup's way through them.

/** As engine/store/read/lookup_trace.h has them. */
const STEP = {filter: 0, block: 1, miss: 2, row: 4};
const RECORDS_SHOWN = 8;

/** @typedef {{passes?: boolean, lacks: boolean, blocks: Map<number, string>}} Visit */

/**
 * What a lookup did in each SSTable. One that waited for the disk has repeated its steps, so the
 * first mention of a block counts.
 * @param {Lookup} lookup
 */
function visitsOf({steps}) {
  /** @type {Map<number, Visit>} */
  const visits = new Map();
  for (const [kind, yes, table, blockKind, offset, size] of steps.filter(step => step[2] !== 0)) {
    const visit = visits.get(table) ?? /** @type {Visit} */ ({lacks: false, blocks: new Map()});
    visits.set(table, visit);
    if (kind === STEP.filter) visit.passes = yes === 1;
    if (kind === STEP.miss) visit.lacks = true;
    if (kind === STEP.block && !visit.blocks.has(offset))
      visit.blocks.set(
        offset,
        `${["Data", "Index", "Filter"][blockKind]} block at byte ${offset} ` +
          `(${sizeText(size)}), from ${yes ? "the cache" : "disk"}.`,
      );
  }
  return visits;
}

/** @param {Visit} visit */
function outcomeOf({passes, lacks, blocks}) {
  return passes === false ? "skipped" : lacks || blocks.size === 0 ? "vain" : "hit";
}

/** @param {Lookup} lookup */
function lookupSteps(lookup) {
  if (lookup.steps.some(([kind]) => kind === STEP.row))
    return html("ol.lookup", html("li.hit", html("b", "Row cache"), " Found."));
  const missesMemory = lookup.steps.some(([kind, , table]) => kind === STEP.miss && table === 0);
  const hit = lookup.found ? "Found." : "The key was removed.";
  const endings = {skipped: "", vain: "Not there: a false positive.", hit};
  return html(
    "ol.lookup",
    html(
      missesMemory ? "li.skipped" : "li.hit",
      html("b", "Memtable"),
      " ",
      missesMemory ? "Not there." : hit,
    ),
    ...[...visitsOf(lookup)].map(([table, visit]) =>
      html(
        "li." + outcomeOf(visit),
        html("b", `SSTable ${table}`),
        " ",
        visit.passes !== undefined && `Bloom filter: ${visit.passes ? "maybe" : "no"}. `,
        ...[...visit.blocks.values(), endings[outcomeOf(visit)]].map(
          words => words && html("div", words),
        ),
      ),
    ),
    !lookup.found && html("li.skipped", "The node did not have the key."),
  );
}

/** @param {Values["log"]} log @param {number} own The record of the key's last write, or 0 */
function logStage([last, written, synced, flushed, segments], own) {
  const first = Math.max(flushed, last - RECORDS_SHOWN) + 1;
  const records = Array.from({length: Math.max(0, last - first + 1)}, (_, i) => first + i);
  const box = (/** @type {number} */ record) => {
    const state = record <= synced ? "synced" : record <= written ? "written" : "empty";
    return html(`span.${state}${record === own ? ".marked" : ""}`, String(record));
  };
  return html(
    "div.stage",
    html(
      "h3",
      "Commit log ",
      html(
        "small",
        `on disk: ${counted(last - flushed, "record")} in ${counted(segments, "file")}, ${last - synced} not synced`,
      ),
    ),
    html(
      "div.records",
      own > flushed && own < first && box(own),
      first > flushed + 1 && "\u2026",
      ...records.map(box),
    ),
    legend(
      ["synced", "synced"],
      ["written", "in the page cache"],
      ["empty", "queued"],
      own > flushed && ["marked", "this key's write"],
    ),
  );
}

/** @param {Values["log"]} log */
function memtableStage([, , , , , entries, bytes, budget, frozen]) {
  return html(
    "div.stage",
    html(
      "h3",
      "Memtable ",
      html(
        "small",
        `in memory: ${counted(entries, "entry", "entries")}, ${sizeText(bytes)} of ${sizeText(budget)}`,
      ),
    ),
    bar([bytes / budget, "#2f6fd0"]),
    frozen > 0 &&
      html("p.note", `${counted(frozen, "full memtable is", "full memtables are")} being flushed.`),
  );
}

/** @param {Level[]} levels @param {Map<number, Visit>} visits */
function tablesStage(levels, visits) {
  const total = levels.reduce((sum, level) => sum + level.bytes, 0);
  return html(
    "div.stage",
    html("h3", "SSTables ", html("small", total ? `on disk: ${sizeText(total)}` : "none yet")),
    ...levels.map(({level, count, tables}) =>
      html(
        "div.level",
        html("span", level < 0 ? "values" : `level ${level}`),
        html(
          "div",
          ...tables.map(([number, bytes]) => {
            const visit = visits.get(number);
            return html(
              "span.sstable" + (visit ? "." + outcomeOf(visit) : ""),
              html("b", String(number)),
              html("small", sizeText(bytes)),
            );
          }),
          count > tables.length && `and ${count - tables.length} more`,
        ),
      ),
    ),
  );
}

/** @param {Copy} copy @param {Values["log"]} log */
function whereabouts({record}, [, written, synced, flushed]) {
  if (record === 0) return "was on the disk when the node started.";
  if (record <= flushed) return "is in an SSTable.";
  return (
    "is in the memtable, and " +
    (record <= synced
      ? "synced in the log."
      : record <= written
        ? "in the log, but not synced yet."
        : "queued for the log.")
  );
}

/** @param {Scene} scene @returns {Child[]} */
function storageView(scene) {
  const {run, key, place, picks} = scene,
    host = picks.node ?? place.replicas[0] ?? 0;
  const choice = chooser(
    "Node",
    run.nodes,
    one => run.name(one),
    host,
    node => scene.pick({node}),
  );
  const at = lastServing(scene, host),
    log = run.value("log", at, host);
  if (!log) return [html("p.lead", choice, " has not opened its store yet.")];
  if (isBlank(run, host, at)) return [html("p.lead", choice, " has an empty disk.")];
  const copy = run.value("copy", at, host, key),
    lookup = run.value("lookup", at, host, key);
  const name = run.data.keys[key];
  const isEnded = at < scene.at || run.truth(host, at).state === "down";
  return [
    html(
      "p.lead",
      choice,
      " ",
      ...(copy
        ? [html("b.key", name), " ", ...chipsOf(run, copy), whereabouts(copy, log)]
        : [place.partition >= 0 && `does not hold ${name}.`]),
    ),
    isEnded && html("p.cuts", "This is how its store was when its last process ended."),
    html(
      "div.beside",
      html(
        "div",
        logStage(log, copy?.record ?? 0),
        html("p.flow", "\u2193 each write also goes into"),
        memtableStage(log),
        html("p.flow", "\u2193 when full, it is flushed to"),
        tablesStage(run.value("tables", at, host) ?? [], lookup ? visitsOf(lookup) : new Map()),
      ),
      lookupReport(scene, host, lookup),
    ),
  ];
}

/** @param {Scene} scene @param {number} host @param {Lookup | undefined} lookup */
function lookupReport({run, at, key}, host, lookup) {
  if (!lookup) return html("p.note", "This node has not looked the key up yet.");
  const then = lookup.at / 1000,
    isOld = at - then > 100e3;
  const copies = run.tracks("copy", key).find(track => track.host === host);
  // A write looks up the version that it replaces, which says nothing about the present one.
  if (copies?.samples.some(sample => sample.from === then))
    return html("p.note", "This node has not read the key since its last write.");
  return html(
    isOld ? "div.earlier" : "div",
    html(
      "h3",
      "Its last read ",
      html("small", isOld ? `${timeText(at - then)} earlier` : `at ${timeText(then)}`),
    ),
    lookupSteps(lookup),
  );
}

/**
 * Whether a node's disk has been wiped since its store was last seen.
 * @param {Run} run
 * @param {number} host
 * @param {number} at
 */
function isBlank(run, host, at) {
  const track = run.tracks("log").find(one => one.host === host),
    seen = (track && run.sample(track, at)?.from) ?? 0;
  return (
    run.truth(host, at).state === "down" &&
    run.wipes.some(one => one.host === host && seen <= one.at && one.at <= at)
  );
}

/**
 * While a node recovers, the moment before its start; else now.
 * @param {Scene} scene
 * @param {number} host
 */
function lastServing({run, at}, host) {
  const track = run.tracks("log").find(one => one.host === host),
    sample = track && run.sample(track, at);
  const start =
    sample &&
    run.data.facts.find(
      fact => fact[2] === FACT.up && fact[3] === host && fact[0] > sample.from && fact[0] <= at,
    );
  return start ? start[0] - 0.001 : at;
}
