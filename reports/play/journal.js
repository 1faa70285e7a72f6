// What has happened up to the cursor in plain words, and what the oracles make of the run.

/**
 * @typedef {{at: number, kind: string, words: string, until?: number, answer?: string,
 *   detail?: string, harm?: number}} Entry `harm` is an index into the run's harms.
 */

const JOURNAL_ROWS_MAX = 40;

/** @param {Run} run @param {Operation} operation @returns {[kind: string, words: string]} */
function plainAnswer(run, {end, write, values, command, reply, node, at, why}) {
  const {state} = run.truth(node, at),
    advice = why.includes("connection had died")
      ? " The connection was an old one: try again."
      : "",
    cause = state === "up" ? advice : ` ${run.name(node)} is ${state}.`;
  if (end === "in doubt" && write)
    return ["bad", `In doubt: write #${write} may or may not take effect.${cause}`];
  if (end === "declined")
    return ["stale", command === "SET NX" ? "Declined: the key is taken." : "Declined."];
  if (end !== "done") return ["bad", (write ? "Refused: nothing was written." : "Failed.") + cause];
  if (command === "SET NX") return ["good", `Granted, as write #${write}.`];
  if (write)
    return ["good", `${command.endsWith("DEL") ? "Delete" : "Write"} #${write} is acknowledged.`];
  const found = values.length || !/\d/.test(reply) ? writeNames(run, values) : reply;
  return ["good", `Got ${values.length > 1 ? "the siblings " : ""}${found}.`];
}

/**
 * @param {Run} run
 * @param {Operation} operation
 * @param {boolean} isContest Whether it tries to take a lock that another client has not released
 * @returns {Entry}
 */
function operationEntry(run, operation, isContest) {
  const {at, until, command, key, node, why, write, end, endsWrite} = operation;
  const [kind, answer] =
    isContest && end === "done"
      ? ["stale", `Granted, as write #${write}, although its holder has not released it.`]
      : plainAnswer(run, operation);
  // A write that gets no connection, or no causal context, is logged as a failed read.
  const isUnsent = end === "failed" && !write && endsWrite;
  const whose = run.name(operation.client).startsWith(GUEST) ? "Your " : "";
  const unsent = whose ? "write of" : "Write of";
  const name = `${isUnsent ? unsent : command} ${run.data.keys[key] ?? "a key"}`;
  const words = `${whose}${name} through ${run.name(node)}`;
  return {at, until: until ?? Infinity, kind, words, answer, detail: why};
}

/**
 * @param {Played} played
 * @param {number} index
 * @param {Entry} [read] The request that was stale, if the journal has it
 * @returns {Entry}
 */
function harmEntry(played, index, read) {
  const harm = played.harms[index],
    detail = causeSentence(harm);
  if (!read) {
    const kind = harm.kind === "stale read" ? "stale" : "bad";
    return {at: harm.at, kind, words: harmSentence(played, harm), detail, harm: index};
  }
  const answer = `${read.answer} Stale: it misses ${missedName(played, harm)}.`;
  return {...read, kind: "stale", answer, detail, harm: index};
}

/**
 * Tells of hints, and of writes that reach a replica long after they were sent, or after a fault.
 * @param {Played} played
 * @param {number} key
 * @returns {Entry[]}
 */
function repairEntries({run, operations}, key) {
  const sent = new Map(operations.filter(one => one.write).map(one => [one.write, one]));
  const told = new Set();
  return run.data.facts.flatMap(([at, , kind, host, other, about, ids, text]) => {
    const wiped = kind === FACT.fault && text.startsWith("wipes") ? text.split(" ") : [];
    for (const words of wiped.length ? told : [])
      if (wiped.includes(words.split(" ")[0])) told.delete(words);
    if (about !== key || (kind !== FACT.holds && kind !== FACT.hint) || !ids.length) return [];
    const words =
      kind === FACT.hint
        ? `${run.name(host)} keeps ${writeNames(run, ids)} as a hint for ${run.name(other)}.`
        : `${run.name(host)} catches up, and holds ${writeNames(run, ids)}.`;
    const wasMissed = (/** @type {Operation | undefined} */ write) =>
      write && (at > write.at + 400e3 || unreachableReplicas(run, write).includes(host));
    const isLate = ids.every(id => wasMissed(sent.get(id))),
      isNews = !told.has(words) && (kind === FACT.hint || isLate);
    told.add(words);
    return isNews ? [{at, kind: "repair", words}] : [];
  });
}

/** @param {Played} played @param {number} key @returns {Entry[]} */
function journalOf(played, key) {
  const {run, operations, plan} = played;
  const faults = run.data.facts
    .filter(fact => fact[2] === FACT.fault && !fact[7].endsWith("no node"))
    .map(fact => ({at: fact[0], kind: "fault", words: `The simulator ${withRanges(fact[7])}.`}));
  const waivers = run.data.facts
    .filter(fact => fact[2] === FACT.note && fact[7].includes("without its lost data"))
    .filter((fact, i, all) => i === 0 || fact[0] > all[i - 1][0] + 1e6)
    .map(([at]) => ({at, kind: "fault", words: "The simulated operator accepts a loss of data."}));
  const isQuiet = operations.length <= 2 * plan.times.length;
  // Under a random load leases end all the time, and the search for rivals would be slow.
  const rivals = new Set(isQuiet ? lockContests(played).map(({rival}) => rival) : []);
  const requests = new Map(
    operations
      .filter(one => isQuiet || one.key === key)
      .map(one => [one, operationEntry(run, one, rivals.has(one))]),
  );
  const byEnd = new Map(operations.map(one => [`${one.client} ${one.key} ${one.until}`, one]));
  const harms = played.harms.map(({kind, client, key: about, at}, index) => {
    const read = kind === "stale read" ? byEnd.get(`${client} ${about} ${at}`) : undefined;
    const entry = harmEntry(played, index, read && requests.get(read));
    if (read) requests.delete(read);
    return entry;
  });
  const repairs = repairEntries(played, key);
  return [...faults, ...waivers, ...requests.values(), ...harms, ...repairs].sort(
    (a, b) => a.at - b.at,
  );
}

/** @param {Entry[]} entries @param {number} now */
function journalRows(entries, now) {
  const count = countUpTo(entries, one => one.at, now);
  return entries
    .slice(Math.max(0, count - JOURNAL_ROWS_MAX), count)
    .reverse()
    .map(({at, until = at, kind, words, answer, detail, harm}) =>
      html(
        "li." + (now < until ? "waiting" : kind),
        html("time", timeText(at)),
        html("span", words),
        answer && html("b", now < until ? "Waiting for the answer …" : answer),
        detail && now >= until && html("small", detail),
        harm !== undefined && now >= until && storyButton("Why?", harm),
      ),
    );
}

/**
 * Whether the run fails only because too little has happened in it, as after a single click.
 * @param {Played} played
 */
function provesNothing({data: {because}}) {
  return because.startsWith("nothing happened") || because.endsWith("proves nothing");
}

/** @param {Played} played @returns {Child[]} Each kind of harm leads to its first case. */
function harmCounts({harms, data: {figures}}) {
  const kinds = Object.entries(HARM_PLURALS).map(([kind, many]) => {
    const count = harms.filter(harm => harm.kind === kind).length;
    const first = harms.findIndex(harm => harm.kind === kind);
    return count > 0 && storyButton(counted(count, kind, many), first);
  });
  const {locks_held_twice: locks, requests_unanswered: failed} = figures;
  const all = present([
    ...kinds,
    locks > 0 && counted(locks, "lock held twice", "locks held twice"),
    failed > 0 && counted(failed, "failed request"),
  ]);
  return all.flatMap((one, i) => [i > 0 && (i + 1 < all.length ? ", " : " and "), one]);
}

/** @param {Played} played @returns {Child[]} */
function verdictWords(played) {
  const {verdict, property, because} = played.data,
    harms = harmCounts(played);
  const sum = harms.length ? [" The whole run has ", ...harms] : [];
  if (provesNothing(played))
    return [
      html("b.waiting", "nothing to judge yet"),
      ` No guarantee is broken, but ${because}. Send more requests.`,
      ...sum,
      harms.length > 0 && ".",
    ];
  if (verdict !== "passed")
    return [
      html("b.bad", `${verdict.replaceAll("_", " ")}${property && ": " + property}`),
      ` ${because}. `,
      played.failure && storyButton("Why?", -1),
      ...sum,
      harms.length > 0 && ".",
    ];
  return [
    html("b.good", "passed"),
    ...sum,
    harms.length
      ? ", which the guarantees allow here."
      : " Dunlin keeps its guarantees in the whole run.",
  ];
}
