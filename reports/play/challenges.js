// The six challenges, by the names of their scenarios. A goal asks the oracles' findings and the
// run's metrics, never the clicks, so any way to a goal counts.

/**
 * @typedef {Answer & {run: Run, seed: string}} Played
 * @typedef {number | null | undefined | false} Reached The time, if a goal is reached at all
 * @typedef {{title: string, task: string, hint: string, lesson: string,
 *   goals: [words: string, reached: (played: Played) => Reached][]}} Challenge
 */

/** @param {Played} played */
function acknowledgedWrites({operations}) {
  return operations.filter(one => one.write && one.end === "done");
}

/** @param {Run} run @param {Operation} operation */
function unreachableReplicas(run, {key, at, node}) {
  return (run.place(key, at)?.replicas ?? []).filter(
    host =>
      ["down", "paused"].includes(run.truth(host, at).state) ||
      run.truth(node, at).blocked.includes(host),
  );
}

/**
 * When the last of the replicas that missed a write has that write, or a later one.
 * @param {Run} run
 * @param {Operation} missed
 */
function caughtUpAt(run, missed) {
  const arrival = (/** @type {number} */ host) =>
    run.data.facts.find(
      ([, , kind, holder, , key, ids]) =>
        kind === FACT.holds &&
        holder === host &&
        key === missed.key &&
        ids.some(id => id >= missed.write),
    )?.[0] ?? Infinity;
  return Math.max(...unreachableReplicas(run, missed).map(arrival));
}

/** @param {Played} played @param {number} replicas How many were out of reach, at least */
function missedWrites(played, replicas) {
  const {run} = played;
  return acknowledgedWrites(played).filter(one => unreachableReplicas(run, one).length >= replicas);
}

/** @param {Played} played */
function writesOnFallbacks(played) {
  return missedWrites(played, 2).filter(({key, at}) => {
    const {n = 0, w = 0} = played.run.place(key, at)?.keyspace ?? {};
    return w > n - 2;
  });
}

/** @param {Played} played @param {string} metric Of the repair @param {Operation[]} writes */
function repairedAt({run, data}, metric, writes) {
  return data.figures[metric] > 0 && Math.min(...writes.map(one => caughtUpAt(run, one)));
}

/** @param {Played} played */
function staleDespiteOverlap({run, operations}) {
  return operations.find(({isStale, key, at}) => {
    const keyspace = isStale && run.place(key, at)?.keyspace;
    return keyspace && keyspace.r + keyspace.w > keyspace.n;
  })?.until;
}

/** @param {Played} played */
function siblingsRead({operations}) {
  return operations.find(one => one.values.length > 1)?.until;
}

/** @param {Played} played */
function siblingsResolved(played) {
  const seen = siblingsRead(played) ?? Infinity;
  const merge = acknowledgedWrites(played).find(one => one.command === "DSET" && one.at >= seen);
  return played.data.figures.siblings_at_end_max === 1 && merge?.until;
}

/**
 * Each grant of a lock, with each try by another client while the lock had not been released.
 * @param {Played} played
 */
function lockContests({operations}) {
  const tries = operations.filter(one => one.command === "SET NX");
  return tries.flatMap(grant => {
    if (grant.end !== "done") return [];
    const isOwn = (/** @type {Operation} */ one) => one.client === grant.client;
    const release = operations.find(
      one => isOwn(one) && one.key === grant.key && one.command === "DEL" && one.at > grant.at,
    );
    return tries
      .filter(one => one.key === grant.key && !isOwn(one) && one.at < (release?.at ?? Infinity))
      .map(rival => ({grant, rival, until: Math.max(grant.until ?? 0, rival.until ?? Infinity)}));
  });
}

/** @param {Played} played */
function lockGrantedTwice(played) {
  const isDouble = (/** @type {{grant: Operation, rival: Operation}} */ {grant, rival}) =>
    rival.end === "done" && rival.at >= grant.at;
  return played.data.figures.locks_held_twice > 0 && lockContests(played).find(isDouble)?.until;
}

/** @param {Played} played */
function lockWithstood(played) {
  const {run, data} = played;
  const contests = lockContests(played).filter(
    ({rival}) => run.place(rival.key, rival.at)?.keyspace.linearizable,
  );
  const attacked = data.facts.find(fact => fact[2] === FACT.fault)?.[0] ?? Infinity;
  const tried = contests.find(({grant, rival}) => rival.at > Math.max(attacked, grant.at));
  const isRefused = tried?.rival.end !== "done";
  return data.verdict === "passed" && isRefused && tried?.until;
}

/** @type {Record<string, Challenge>} */
const CHALLENGES = {
  play_stale: {
    title: "Stale read",
    task: "With R + W > N, every read should meet the last write. Get an old value all the same.",
    goals: [["A read misses an acknowledged write", staleDespiteOverlap]],
    hint:
      "Split one replica and one fallback from the rest. Write through that replica, and then " +
      "read through a replica on the other side.",
    lesson:
      "A sloppy quorum counts fallbacks, so two quorums need not share a node. Change the " +
      "keyspace to “replicas only” to see the same history without fallbacks.",
  },
  play_siblings: {
    title: "Siblings",
    task: "R and W are 1. Make two versions that know nothing of each other, and merge them.",
    goals: [
      ["A read returns siblings", siblingsRead],
      ["A causal write resolves them", siblingsResolved],
    ],
    hint:
      "Cut off one replica, and make a causal write through it and through another replica. Heal " +
      "the network, wait ten seconds, and make a causal read. Then make one more causal write.",
    lesson:
      "Vector clocks showed that neither write had seen the other, so both were kept, where SET " +
      "would have dropped one. The Versions view has the clocks.",
  },
  play_loss: {
    title: "Lost write",
    task: "The cluster has acknowledged write #1. Make it lose an acknowledged write for good.",
    goals: [
      [
        "The last copy of an acknowledged write is gone",
        ({operations}) => Math.min(...operations.map(one => one.lostAt ?? Infinity)),
      ],
    ],
    hint: "The others soon refill a wiped replica. Kill all three first, and then wipe them.",
    lesson:
      "A write lives as long as one copy does. An acknowledgement promises W copies, so losing W " +
      "disks at once can be enough. Only a backup helps then.",
  },
  play_hints: {
    title: "Two replicas down",
    task: "A write needs two of three replicas. Keep writing with two down, and the same N and W.",
    goals: [
      ["A write succeeds without two replicas", played => writesOnFallbacks(played)[0]?.until],
      [
        "Both get it when they return",
        played => repairedAt(played, "hints_delivered", writesOnFallbacks(played)),
      ],
    ],
    hint:
      "Kill two replicas, and write through the third. Change the keyspace to “sloppy quorum” to " +
      "see that write again. Then restart both, and wait.",
    lesson:
      "Fallbacks took the write in place of the replicas, kept it as hints, and handed it over. " +
      "That is hinted handoff. Its price is the stale read of the first challenge.",
  },
  play_merkle: {
    title: "Merkle repair",
    task: "Hints and read repair are off. Let a replica fall behind, and catch up all the same.",
    goals: [
      ["A replica misses a write", played => missedWrites(played, 1)[0]?.until],
      [
        "Anti-entropy repairs the key",
        played => repairedAt(played, "tree_keys_synced", missedWrites(played, 1)),
      ],
    ],
    hint: "Kill a replica, write through another node, restart the replica, and wait.",
    lesson:
      "The replicas compared their Merkle trees from the root down, and sent only the key that " +
      "differed. Open the Repair view and rewind to see the trees.",
  },
  play_lock: {
    title: "One lock, two holders",
    task: "Each node has a client. Try to make two of them hold one lock, in each kind of keyspace.",
    goals: [
      ["lock0 is granted twice", lockGrantedTwice],
      ["The linearizable cas:lock0 refuses a second client after a fault", lockWithstood],
    ],
    hint:
      "A split will not do, but a lease lasts 50 minutes. Take both locks through a fallback. " +
      "Set the clock of their first replica ahead, wait five seconds, and take both through it.",
    lesson:
      "One node with a wrong clock took the lease for expired. In a linearizable keyspace, that " +
      "node steps aside. Enough wrong clocks still end any lease, so use fencing tokens.",
  },
};

/** @param {string} name Of a scenario, so perhaps a stranger's */
function challengeNamed(name) {
  return Object.hasOwn(CHALLENGES, name) ? CHALLENGES[name] : undefined;
}
