// Clients' requests: what they asked, what they had seen, and what they were told.

/** An answer stays in the picture for this long. */
const ANSWER_SHOWN = 250e3;

/** @param {Run} run @param {number} key */
function requestsOf(run, key) {
  return run.data.facts.filter(fact => fact[2] <= FACT.write && fact[5] === key);
}

/** @param {Run} run @param {number[]} writes */
function writeNames(run, writes) {
  return writes.length ? listed(writes.map(id => run.writePrefix + id)) : "nothing";
}

/**
 * Whether a read has missed a value that was acknowledged before it, and after all that it got.
 * @param {Run} run
 * @param {FactRow} read
 */
function isStale(run, [at, , , client, , key, ids]) {
  if (run.staleReads) return run.staleReads.has(`${client}@${at}`);
  const values = requestsOf(run, key).filter(([, until, kind, , , , [id]]) => {
    const [deletes, outcome, , hasValue = 1] = run.data.writes[id] ?? [];
    return kind === FACT.write && until < at && outcome === "acknowledged" && hasValue && !deletes;
  });
  const ends = ids.map(id => values.find(write => write[6][0] === id)?.[1] ?? Infinity);
  return ids.length > 0 && values.some(write => write[0] > Math.max(...ends));
}

/**
 * @param {Run} run
 * @param {FactRow} request
 * @returns {[kind: "good" | "stale" | "bad", words: string]}
 */
function answerOf(run, request) {
  const [, , kind, , , , ids, text, , , hasFailed] = request;
  if (kind === FACT.read) {
    if (hasFailed) return ["bad", "error"];
    const value = ids.length || !text ? writeNames(run, ids) : text;
    return isStale(run, request) ? ["stale", `${value}, stale`] : ["good", value];
  }
  const [, outcome] = run.data.writes[ids[0]];
  return ["acknowledged", "declined"].includes(outcome) ? ["good", text || "OK"] : ["bad", outcome];
}

/**
 * The request for the key that was last sent or answered, unless that is long over.
 * @param {Scene} scene
 */
function currentRequest({run, at, key}) {
  const isOver = (/** @type {FactRow} */ [, until]) => until >= 0 && until <= at;
  const changed = (/** @type {FactRow} */ one) => one[isOver(one) ? 1 : 0];
  const shown = ANSWER_SHOWN + run.afterglow.answer;
  const request = requestsOf(run, key)
    .filter(one => one[0] <= at && at < Math.max(one[0], one[1]) + shown)
    .sort((a, b) => changed(a) - changed(b))
    .pop();
  if (!request) return undefined;
  const [, , kind, client, coordinator, , ids] = request;
  const verb = run.data.writes[ids[0]]?.[0] ? "delete" : "write";
  const question = kind === FACT.read ? "read" : `${verb} ${writeNames(run, ids)}`;
  const answer = isOver(request) ? answerOf(run, request) : undefined;
  return {client, coordinator, question, answer};
}
