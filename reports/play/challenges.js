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

/**
 * A keeper drops a hint once the replica has confirmed it.
 * @param {Played} played
 */
function hintsHandedOver(played) {
  const {run, data} = played;
  const drops = data.facts.filter(fact => fact[2] === FACT.hint && fact[6].length === 0);
  const ends = writesOnFallbacks(played).map(write => {
    const later = drops.filter(([at, , , , , key]) => at > write.at && key === write.key);
    const dropFor = (/** @type {number} */ host) => later.find(fact => fact[4] === host)?.[0];
    return Math.max(...unreachableReplicas(run, write).map(host => dropFor(host) ?? Infinity));
  });
  return data.figures.hints_delivered > 0 && Math.min(...ends);
}

/** @param {Played} played */
function treeRepaired({run, data}) {
  const sessions = run.tracks("repair").flatMap(track => track.samples);
  const first = Math.min(...sessions.filter(one => one.value.keys > 0).map(one => one.from));
  return data.figures.tree_keys_synced > 0 ? first : Infinity;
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
  const reads = played.operations.filter(one => one.values.length > 1);
  const merge = acknowledgedWrites(played).find(
    ({command, client, at}) =>
      command === "DSET" && reads.some(read => read.client === client && read.until === at),
  );
  return played.data.figures.siblings_at_end_max === 1 && merge?.until;
}

/**
 * The tries to take a lock that another client had been granted, and that nobody had released.
 * @param {Played} played
  */
function lockContests({operations}) {
  const tries = operations.filter(({command}) => command === "SET NX");
  return tries.flatMap(grant => {
    if (grant.end !== "done") return [];
    const isOwn = (/** @type {Operation} */ one) => one.client === grant.client;
    const release = operations.find(
      one => one.key === grant.key && one.command === "DEL" && one.at > grant.at,
    );
    return tries
      .filter(one => one.key === grant.key && !isOwn(one))
      .filter(one => grant.at <= one.at && one.at < (release?.at ?? Infinity));
  });
}

/** @param {Played} played */
function lockGrantedTwice(played) {
  const second = lockContests(played).find(one => one.end === "done");
  return played.data.figures.locks_held_twice > 0 && second?.until;
}

/** @param {Played} played */
function lockWithstood(played) {
  const attacked = played.data.facts.find(fact => fact[2] === FACT.fault)?.[0] ?? Infinity;
  return lockContests(played).find(one => one.at > attacked && one.end === "declined")?.until;
}

/** @type {Record<string, Challenge>} */
const CHALLENGES = {
  play_stale: {
    title: "Stale read",
    task: "With R + W > N, every read should meet the last write. Get an old value all the same.",
    goals: [["With R + W > N, a read misses an acknowledged write", staleDespiteOverlap]],
    hint:
      "Split one replica and one fallback from the rest. Write through that replica, and then " +
      "read through a replica on the other side.",
    lesson:
      "Two quorums share a copy only if both consist of replicas that have kept their disks. A " +
      "sloppy quorum also counts fallbacks. Compare the same history in the other keyspaces.",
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
    task: "Destroy an acknowledged write, such as #1. Losing to another write does not count.",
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
      [
        "Fallbacks complete a quorum that lacks two replicas",
        played => writesOnFallbacks(played)[0]?.until,
      ],
      ["The fallbacks hand their hints over to both", hintsHandedOver],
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
      [
        "A replica lacks a write",
        played => Math.min(missedWrites(played, 1)[0]?.until ?? Infinity, treeRepaired(played)),
      ],
      ["Anti-entropy repairs the key", treeRepaired],
    ],
    hint: "Kill a replica, write through another node, restart the replica, and wait.",
    lesson:
      "The replicas compared their Merkle trees from the root down, and sent only the key that " +
      "differed. Open the Repair view and rewind to see the trees.",
  },
  play_lock: {
    title: "One lock, two holders",
        task: "Each node has a client. Try to make two of them hold the same lock.",
    goals: [
      ["The lock is refused to a rival, also after a fault", lockWithstood],
      ["The lock is granted twice", lockGrantedTwice],
    ],
    hint:
      "A split will not do, nor will one wrong clock, but the lease lasts only 50 minutes. Take " +
      "the lock, set the clocks of all its replicas ahead, and take it through one of them.",
    lesson:
      "A majority agrees on each grant, and a node whose clock stands alone steps aside. But " +
      "several wrong clocks end a lease early, so guard what matters with fencing tokens.",
},
};

/** @param {string} name Of a scenario, so perhaps a stranger's */
function challengeNamed(name) {
  return Object.hasOwn(CHALLENGES, name) ? CHALLENGES[name] : undefined;
}
