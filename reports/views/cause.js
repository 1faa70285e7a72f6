// Why a run has failed: the few events that explain it, and the view and moment that show it best.

const CAUSE_FAULTS_MAX = 2,
  CAUSE_WRITES_MAX = 3;

/**
 * The request whose answer was wrong or late. A verdict at the end of a run names only writes, so
 * there it is the first stale read of one of them.
 * @param {Run} run
 */
function offendingRequest(run) {
  const {key, wrong, followed, ids, property} = run.data,
    requests = requestsOf(run, key);
  if (followed.length) return requests.find(one => one[3] === followed[2] && one[0] >= followed[0]);
  return (
    requests.find(one => one[1] === wrong) ??
    requests.find(
      one =>
        property === "linearizability" &&
        one[2] === FACT.read &&
        one[6].some(id => ids.includes(id)) &&
        isStale(run, one),
    )
  );
}

/**
 * The turning points at which a node has started without a write.
 * @param {RunData} data
 */
function lossesAtStart({facts}) {
  const starts = new Set(facts.filter(one => one[2] === FACT.up).map(one => `${one[0]} ${one[3]}`));
  return facts.filter(fact => fact[8] && starts.has(`${fact[0]} ${fact[3]}`));
}

/**
 * Whether a node that starts still has all that it had synced. If not, its disk is the cause of a
 * loss, and the state of its log would mislead.
 * @param {Run} run
 * @param {FactRow} start
 */
function keepsSynced(run, [at, , , host]) {
  const samples = run.tracks("log").find(track => track.host === host)?.samples ?? [];
  const next = countUpTo(samples, sample => sample.from, at);
  return samples[next]?.value[0] >= samples[next - 1]?.value[2];
}

/**
 * The latest faults that were in effect during this time, or else the last one before it.
 * @param {RunData} data
 * @param {number} from
 * @param {number} until
 */
function faultsAround({facts}, from, until) {
  const faults = facts.filter(fact => fact[2] === FACT.fault && fact[0] < until),
    ends = new Set(faults.map(([, end]) => end));
  const begun = faults.filter(([at, end]) => end >= 0 || !ends.has(at));
  const active = begun.filter(([, end]) => end < 0 || end >= from);
  return active.length ? active.slice(-CAUSE_FAULTS_MAX) : begun.slice(-1);
}

/**
 * @param {Run} run
 * @param {number} at
 * @param {FactRow | undefined} decisive
 * @returns {ViewName}
 */
function viewOfFailure(run, at, decisive) {
  const {property, figure, key, followed} = run.data;
  const failure = property === "figures" ? figure : property;
  if (/converge|repair|agreement|compared|in_sync|repeated_work|tree/.test(failure + decisive?.[8]))
    return "repair";
  const isLoss = decisive && lossesAtStart(run.data).includes(decisive);
  if (isLoss && !keepsSynced(run, decisive)) return "ring";
  if (isLoss || /acknowledgements|step_|backlogs|flushes|compact|disk_/.test(failure))
    return "storage";
  if (/suspicions|margins|removed_members|isolation|^availability$/.test(failure)) return "gossip";
  const isSplit = run.nodes.some(host => run.truth(host, at).blocked.length > 0);
  if (isSplit && decisive && decisive[2] <= FACT.write) return "ring";
  return key < 0 || followed.length > 0 || /placement|availab|handover|quorums|map/.test(failure)
    ? "ring"
    : "versions";
}

/** @param {RunData} data @returns {ViewName} */
function viewOfSuccess({facts, figures}) {
  if (figures.tree_keys_synced > figures.hints_delivered + figures.read_repairs) return "repair";
  return facts.some(fact => fact[2] === FACT.holds && fact[6].length > 1) ? "versions" : "ring";
}

/** @param {Run} run */
function causeOf(run) {
  const {data} = run,
    turns = data.facts.filter(fact => fact[8]);
  const request = offendingRequest(run),
    loss = data.discarded ? undefined : lossesAtStart(data).pop();
  /** @type {FactRow | undefined} */
  const decisive = turns.find(fact => fact[2] === FACT.note) ?? loss ?? request ?? turns[0];
  const isAnswer = decisive === request && !data.followed.length;
  const at = decisive?.[isAnswer ? 1 : 0] ?? data.followed[0] ?? data.wrong;
  const writes = requestsOf(run, data.key)
    .filter(one => one[2] === FACT.write && one[0] <= at && data.ids.includes(one[6][0]))
    .slice(-CAUSE_WRITES_MAX);
  const story = [...new Set([...writes, decisive, request])].flatMap(one => (one ? [one] : []));
  const from = Math.min(at, ...story.map(one => one[0])),
    until = Math.max(at, data.followed[1] ?? 0, ...story.map(one => one[1]));
  const faults = story.length ? faultsAround(data, from, data.followed[1] ?? at) : [];
  const margin = (until - from) / 6 || 5000,
    {node, key, partition} = data.opens;
  return {
    at: loss && loss === decisive && !keepsSynced(run, loss) ? lastSight(run, loss) : at,
    decisive,
    events: [...faults, ...story].sort((a, b) => a[0] - b[0]),
    span: [from - margin, until + margin],
    /** A missed objective or bound is a matter of the whole run. */
    isLocal: story.length > 0 && !data.followed.length,
    view: data.property ? viewOfFailure(run, at, decisive) : viewOfSuccess(data),
    picks: {
      node: decisive?.[8] && decisive[3] < data.nodes ? decisive[3] : node < 0 ? undefined : node,
      partition: key < 0 && partition >= 0 ? partition : undefined,
    },
  };
}

/**
 * @param {Run} run
 * @param {ReturnType<typeof causeOf>} cause
 * @param {(place: number) => string} tell The sentence for one of the run's facts
 * @param {(at: number) => void} goTo
 */
function causeList(run, {events, decisive}, tell, goTo) {
  const {facts, service, followed} = run.data;
  const items = events.map(event => {
    const words = html("span", tell(facts.indexOf(event)), event[8] && ` \u21d0 ${event[8]}`);
    const time = html("small", timeText(event[0]));
    const item = html(event === decisive ? "li.decisive" : "li", time, words);
    item.onclick = () => goTo(event[0]);
    return item;
  });
  const busy = service.nodes.filter(one => Math.max(one.processor_percent, one.disk_percent) >= 70);
  const loads = busy.map(({name, processor_percent: processor, disk_percent: disk}) =>
    processor > disk
      ? `${name}'s CPU ${processor.toFixed()} %`
      : `${name}'s disk ${disk.toFixed()} %`,
  );
  if (followed.length && busy.length)
    items.push(html("li", html("small", "whole run"), html("span", `Busy: ${listed(loads)}`)));
  return items.length ? [html("ol.cause", ...items)] : [];
}

/**
 * When the ring last shows a node with the write that it has lost: just before the node's start, or
 * as its disk is wiped.
 * @param {Run} run
 * @param {FactRow} loss
 */
function lastSight(run, [at, , , host]) {
  const wipes = run.wipes.filter(one => one.host === host && one.at < at);
  return wipes.filter(one => run.value("copy", one.at, host, run.data.key)).pop()?.at ?? at - 1;
}
