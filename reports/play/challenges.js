// The six challenges, by the names of their scenarios. A goal asks what has happened in the run,
// never for the clicks. So any way to its lesson counts, and no other way to the same symptom does.
/**
 * @typedef {Answer & {run: Run, seed: string, changes: string[]}} Played `changes`: see Draft
 * @typedef {number | null | undefined | false} Reached The time, if a goal is reached at all
 * @typedef {{title: string, task: string, hint: string, lesson: string,
 *   goals: [words: string, reached: (played: Played) => Reached][]}} Challenge
 */

/** The messages in which anti-entropy sends values (engine/cluster/peer_kind_table.h). */
const TREE_DATA = /^tree (entries|sync)/;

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

/** @param {Run} run @param {number} host @param {number} key @param {number} at */
function writesHeld(run, host, key, at) {
  return run.value("copy", at, host, key)?.siblings.map(sibling => sibling[4]) ?? [];
}

/** @param {Played} played */
function siblingsRead({operations}) {
  return operations.find(one => one.values.length > 1)?.until;
}

/**
 * A causal write resolves siblings if it has read them, and no other write is left beside it.
 * @param {Played} played
 */
function siblingsResolved(played) {
  const writes = acknowledgedWrites(played);
  /** @type {Map<number, Set<number>>} All that each write supersedes */
  const pasts = new Map();
  return writes.find(({write, command, client, key, at, until}) => {
    const others = writes.filter(one => one.key === key && one.at < (until ?? at));
    const read = played.operations.find(one => one.client === client && one.until === at);
    const seen = ["DSET", "DDEL"].includes(command)
      ? (read?.values ?? [])
      : others.map(one => one.write);
    const past = new Set([write, ...seen.flatMap(id => [id, ...(pasts.get(id) ?? [])])]);
    pasts.set(write, past);
    return command === "DSET" && seen.length > 1 && others.every(one => past.has(one.write));
  })?.until;
}

/**
 * The acknowledged writes for which a fallback has stood in, with the challenge's own N and W.
 * @param {Played} played
 */
function writesOnFallbacks(played) {
  const {run, data} = played;
  return missedWrites(played, 2).filter(({write, key, at, until}) => {
    const {keyspace, fallbacks} = run.place(key, at) ?? {};
    const standsIn = (/** @type {FactRow} */ [when, , kind, host, , , ids]) =>
      kind === FACT.hint &&
      when <= (until ?? at) &&
      fallbacks?.includes(host) &&
      ids.includes(write);
    return keyspace?.n === 3 && keyspace.w === 2 && data.facts.some(standsIn);
  });
}

/**
 * When a keeper has sent its hint of this write to the replica, and has dropped it since.
 * @param {FactRow[]} facts
 * @param {Operation} operation
 * @param {number} replica
 */
function handoverTime(facts, {write, key}, replica) {
  const own = facts.filter(fact => fact[5] === key && fact[4] === replica);
  const ends = own
    .filter(([, , kind, , , , ids]) => kind === FACT.hint && ids.includes(write))
    .map(([kept, , , keeper]) => {
      const later = own.filter(([at, , , host]) => host === keeper && at > kept);
      const drop =
        later.find(([, , kind, , , , ids]) => kind === FACT.hint && !ids.length)?.[0] ?? 0;
      const hasArrived = later.some(
        ([, arrives, kind, , , , ids]) =>
          kind === FACT.message && ids.includes(write) && 0 <= arrives && arrives <= drop,
      );
      return hasArrived ? drop : Infinity;
    });
  return Math.min(...ends);
}

/** @param {Played} played */
function hintsHandedOver(played) {
  const {run, data} = played;
  const ends = writesOnFallbacks(played).map(write =>
    Math.max(...unreachableReplicas(run, write).map(host => handoverTime(data.facts, write, host))),
  );
  return Math.min(...ends);
}

/** @param {Played} played */
function replicaLacksWrite(played) {
  const {run} = played;
  const wipe = run.wipes.find(({at, host}) =>
    run.keys.some(key => writesHeld(run, host, key, at).length > 0),
  );
  return Math.min(missedWrites(played, 1)[0]?.until ?? Infinity, wipe?.at ?? Infinity);
}

/**
 * When anti-entropy has brought a key to a replica, and no replica is behind any more.
 * @param {Played} played
 */
function treeRepaired({run, data}) {
  const arrivals = data.facts.filter(fact => fact[2] === FACT.message && TREE_DATA.test(fact[7]));
  return data.facts.find(([at, , kind, host, , key, ids]) => {
    if (kind !== FACT.holds || ids.length === 0) return false;
    const isFromTree = arrivals.some(
      ([, arrives, , , to]) => to === host && arrives >= 0 && arrives <= at && at < arrives + 1e3,
    );
    const hasAll = (/** @type {number} */ replica) => {
      const held = writesHeld(run, replica, key, at + 1);
      return held.length === ids.length && ids.every(id => held.includes(id));
    };
    // A node that joins gets its keys in the same messages, but had not fallen behind.
    const replicas = run.place(key, at)?.present ?? [];
    return isFromTree && replicas.includes(host) && replicas.every(hasAll);
  })?.[0];
}

/**
 * The tries to take a lock that another client had been granted, and that nobody had released.
 * @param {Played} played
 */
function lockContests({operations}) {
  const tries = operations.filter(({command}) => command === "SET NX");
  return tries.flatMap(grant => {
    if (grant.end !== "done") return [];
    const release = operations.find(
      ({key, command, at, end}) =>
        key === grant.key && command === "DEL" && at > grant.at && end !== "failed",
    );
    return tries
      .filter(one => one.key === grant.key && one.client !== grant.client)
      .filter(one => grant.at <= one.at && one.at < (release?.at ?? Infinity))
      .map(rival => ({grant, rival}));
  });
}

/** @param {Played} played */
function lockWithstood(played) {
  const {run} = played;
  return lockContests(played).find(({rival: {end, key, at}}) => {
    const isHit = (/** @type {number} */ host) => {
      const {state, blocked} = run.truth(host, at);
      return state !== "up" || blocked.length > 0 || clockOffset(run, host, at) !== 0;
    };
    return end === "declined" && run.place(key, at)?.replicas.some(isHit);
  })?.rival.until;
}

/**
 * Wiped disks can lose a lock too, so most replicas must have kept it through each wipe.
 * @param {Played} played
 */
function leaseEndedByClocks(played) {
  const {run, data} = played;
  const contest = lockContests(played).find(({grant: {write, key, at: from}, rival: {end, at}}) => {
    const replicas = run.place(key, at)?.replicas ?? [];
    const isKept = (/** @type {number} */ when) =>
      2 * replicas.filter(host => writesHeld(run, host, key, when + 1).includes(write)).length >
      replicas.length;
    const hasJumped = (/** @type {number} */ when) =>
      replicas.some(host => clockOffset(run, host, when) > clockOffset(run, host, from));
    const isBetween = (/** @type {number} */ when) => from < when && when < at;
    return (
      end === "done" &&
      data.facts.some(
        ([when, , kind]) => kind === FACT.fault && isBetween(when) && hasJumped(when),
      ) &&
      run.wipes.every(wipe => !isBetween(wipe.at) || isKept(wipe.at))
    );
  });
  return data.figures.locks_held_twice > 0 && contest?.rival.until;
}

/** @type {Record<string, Challenge>} */
const CHALLENGES = {
  play_stale: {
    title: "Stale read",
    task:
      "With R + W > N, every read should meet the last write. Get an old value all the same, " +
      "and spare the disks and the clocks.",
    goals: [
      [
        "With R + W > N, a read misses a write whose copies are intact",
        ({harms}) => harms.find(harm => harm.isByFallback)?.at,
      ],
    ],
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
        ({harms}) => harms.find(({kind}) => kind.startsWith("lost"))?.at,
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
      ["A replica lacks a write", replicaLacksWrite],
      ["Anti-entropy repairs the key, and no replica is left behind", treeRepaired],
    ],
    hint: "Kill a replica, write through another node, restart the replica, and wait.",
    lesson:
      "The replicas compared their Merkle trees from the root down, and sent only the key that " +
      "differed. Open the Repair view and rewind to see the trees.",
  },
  play_lock: {
    title: "One lock, two holders",
    task: "Each node has a client. Make two of them hold the same lock, and spare the disks.",
    goals: [
      ["The lock is refused to a rival while a fault hits a replica", lockWithstood],
      ["Wrong clocks let the rival in", leaseEndedByClocks],
    ],
    hint:
      "The lease lasts only 50 minutes. Take the lock through a fallback. Set one replica's " +
      "clock ahead, and try to take the lock through another replica. Then set the other two " +
      "clocks ahead, and try again.",
    lesson:
      "A majority agrees on each grant, and a node whose clock stands alone steps aside. But " +
      "several wrong clocks end a lease early, so guard what matters with fencing tokens.",
  },
};

/** @param {string} name Of a scenario, so perhaps a stranger's */
function challengeNamed(name) {
  return Object.hasOwn(CHALLENGES, name) ? CHALLENGES[name] : undefined;
}
