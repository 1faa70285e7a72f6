// Chapters 5 to 8: how failures are noticed and repaired, and how a node keeps its data.

/** @param {Runs} runs @returns {Chapter} */
function gossipChapter({gossip: run}) {
  const step = stepsOf(run, "gossip"),
    [crash] = factsOf(run, "fault", -1),
    failed = 2;
  /**
   * When the others' beliefs about it first match.
   * @param {RegExp} pattern
   * @param {number} after
   */
  const when = (pattern, after) =>
    needed(
      changesOf(run, "beliefs").find(
        ({from}) =>
          from > after &&
          pattern.test(
            run.nodes
              .filter(host => host !== failed)
              .map(host => run.value("beliefs", from, host)?.of[failed])
              .join(""),
          ),
      ),
    ).from;
  const suspected = when(/s/, crash.at),
    dead = when(/^d+$/, crash.at),
    back = when(/^a+$/, dead);
  return {
    title: "Gossip detects a failure",
    text: [
      `No node is in charge of watching the others. Instead, each counts up a *heartbeat*. Once
      a second it picks another node at random, and the two exchange the latest heartbeats that they
      know. This is *gossip*. A node whose heartbeat stops rising is suspected, and later counts as
      dead.`,
    ],
    steps: [
      step(
        crash.at - 1e5,
        `Each row is what one node thinks of the others. The heartbeats in a
        column differ a little, because news takes a few rounds to spread.`,
      ),
      step(
        crash.at,
        "n3 loses its power. It cannot tell anybody, so all still think that it is alive.",
      ),
      step(
        suspected,
        `The other heartbeats have risen, but not that of n3. One node has probed it,
        directly and through others. It got no answer, and suspects n3.`,
      ),
      step(
        dead,
        "n3 has stayed silent, and all four now count it as dead. Requests do not wait for it.",
      ),
      step(
        run.data.end,
        "n3 has started again, with a new count of heartbeats. All know that it is alive.",
      ),
    ],
    figures: [
      [durationText({at: crash.at, until: suspected}), "until the first suspicion"],
      [durationText({at: crash.at, until: dead}), "until all count it as dead"],
      [durationText({at: crash.until, until: back}), "until all know that it is back"],
    ],
    change: {
      run,
      from: "kind: crash, how: power",
      to: "kind: pause",
      why: "Only pause n3. The others cannot tell that from a crash.",
      opens: "--view gossip --from 20s",
    },
  };
}

/** @param {Runs} runs @returns {Chapter} */
function hintsChapter({hints: run}) {
  const step = stepsOf(run, "ring"),
    write = factsOf(run, "write")[1],
    [stop] = factsOf(run, "fault", -1);
  const {replicas, fallbacks} = needed(run.place(0, write.at));
  const down = run.names(replicas.filter(host => run.truth(host, write.at).state === "down"));
  const spares = run.names(fallbacks);
  return {
    title: "Sloppy quorum and hinted handoff",
    text: [
      `What if fewer than W replicas are up? With a *sloppy quorum*, the next nodes on the ring
      stand in as *fallbacks*, and count towards W. A fallback keeps the write as a *hint*, labelled
      with the replica that it is meant for, and hands it over when that replica returns.`,
      "Writes stay available that way. The price is that a read can miss a write until its hints arrive.",
    ],
    steps: [
      step(
        stop.at - 1e5,
        `${run.names(replicas)} are the key's replicas, and hold #1. ${spares} are
        its fallbacks, and hold nothing.`,
      ),
      step(
        whenInFlight(run, 2),
        `${down} are down when write #2 arrives. One replica is too few for
        W = 2, so the write also goes to the fallbacks.`,
      ),
      step(write.until, `${spares} each keep a hint, and the client is told OK.`),
      step(
        whenInFlight(run, 2, stop.until),
        `${down} are back, still with #1. The handoff begins.`,
      ),
      step(
        needed(changesOf(run, "hint").pop()).from,
        "All replicas hold #2, and the fallbacks have dropped their hints.",
      ),
    ],
    figures: [
      [durationText(write), "for the write with two replicas down"],
      [String(run.data.figures.hints_delivered), "hints were delivered"],
      [
        durationText({at: stop.until, until: whenEverywhere(run, 2)}),
        "from the restart until all have it",
      ],
    ],
    change: {
      run,
      from: "sloppy: true",
      to: "sloppy: false",
      why: "Forbid fallbacks, and the second write fails.",
      opens: "--view ring --from 3.1s",
    },
  };
}

/** @param {Runs} runs @returns {Chapter} */
function merkleChapter({merkle: run}) {
  const step = stepsOf(run, "repair"),
    [stop] = factsOf(run, "fault", -1);
  const changes = changesOf(run, "repair").filter(({from}) => from > stop.until);
  const done = needed(changes.find(({value}) => value.phase === "complete" && value.keys > 0));
  const descent = needed(changes.find(({value}) => value.leaves > 0));
  const {
    sent: [hashes, data],
    held: [held],
    leaves,
  } = done.value;
  return {
    title: "Anti-entropy with Merkle trees",
    text: [
      `Hints can get lost, so replicas also compare their data in the background. This is
      *anti-entropy*. Sending all of it
      would be far too slow. Instead, each keeps a *Merkle tree* for each partition. A *leaf* is a
      hash of a few keys, and the *root* is a hash of all 256 leaves. Where two hashes are equal,
      nothing below them needs a look.`,
      `A textbook tree has inner levels, and a descent takes a round trip for each. Dunlin's has
      none: the replicas exchange a few checksums over sets of leaves, from which they compute which
      leaves differ. So a write has to update only one leaf.`,
    ],
    steps: [
      step(
        stop.at - 1e5,
        `Two replicas hold the same ${run.keys.length} keys. Each small square is a
        leaf. The roots are equal, so one hash for each partition shows that they agree.`,
      ),
      step(
        stop.until - 1e5,
        `While n2 is down, n1 takes a few writes, and hints are turned off.
        Each write changes one leaf, and the root above it.`,
      ),
      step(
        descent.from,
        `n2 is back, and the two compare roots. Below those that differ, they find
        ${counted(leaves, "leaf", "leaves")} that differ, and read only the keys in these. Click a
        partition's number to see its trees.`,
      ),
      step(
        done.from,
        `They have exchanged their versions of those keys, and kept the newer ones. The trees
        are equal again, for ${percentText((hashes + data) / held)} of the bytes that a replica holds.`,
      ),
    ],
    figures: [
      [sizeText(held), "held by each replica"],
      [sizeText(hashes), "sent to find the differences"],
      [sizeText(data), "sent to repair them"],
    ],
    change: {
      run,
      from: "rate: 3,",
      to: "rate: 100,",
      why: "Let n2 miss 100 writes. The cost grows with the difference.",
      opens: "--view repair --from 8s",
    },
  };
}

/** @param {Runs} runs @returns {Chapter} */
function storageChapter({storage: run}) {
  const step = stepsOf(run, "storage"),
    [write] = factsOf(run, "write"),
    [early, late] = factsOf(run, "read");
  const flushed = needed(changesOf(run, "tables").find(({value}) => value.length > 0)).from;
  const compacted = needed(changesOf(run, "tables").find(({value}) => value[0]?.level > 0)).from;
  const full = needed(
    changesOf(run, "log").find(({value: [, , , , , , bytes, budget]}) => bytes > 0.9 * budget),
  );
  const visits = [...visitsOf(needed(run.value("lookup", late.until))).values()];
  const skipped = visits.filter(visit => visit.passes === false).length;
  const blocks = visits.reduce((sum, visit) => sum + visit.blocks.size, 0);
  return {
    title: "The write path and the read path",
    text: [
      `Inside a node, a write is appended to the *commit log*, from which a restart recovers it.
      It also goes into the *memtable*, a sorted table in memory. A full memtable is written out as an
      *SSTable*, a sorted file that never changes.`,
      `A read looks from the newest data to the oldest.
      Each SSTable has a small *Bloom filter*, which says that a key is either surely absent or maybe
      there. So most files need not be read. A node also caches the keys in use, which is turned off
      here.`,
    ],
    steps: [
      step(
        write.until,
        `Write #1 is in the memtable, and in the log, where its record is outlined. The others are
        the node's own. The node acknowledges the write when the log is synced to the disk, so
        the write survives a power cut.`,
      ),
      step(early.until, "A read finds the key in the memtable, without the disk."),
      step(full.from, "Writes of other keys fill the memtable."),
      step(
        flushed,
        "The memtable has been flushed to an SSTable, and its log records are no longer needed.",
      ),
      step(compacted - 1, "Each flush adds a file to level 0. Any of them might hold a given key."),
      step(
        compacted,
        "So compaction merges them into a deeper level, where each key is in just one file.",
      ),
      step(
        late.until,
        `The key is read again. Bloom filters rule out ${counted(skipped, "newer SSTable")},
        and the node reads just ${counted(blocks, "block")}.`,
      ),
    ],
    figures: [
      [String(run.data.figures.flushes), "memtables were flushed"],
      [`${skipped} of ${visits.length}`, "Bloom filters said no"],
      [counted(blocks, "block"), "needed for the read"],
    ],
    change: {
      run,
      from: "filter_bits_per_key: 10",
      to: "filter_bits_per_key: 0",
      why: "Turn the filters off, and the last read needs a block of each of these SSTables.",
      opens: "--view storage --key cart0 --from 6.1s",
    },
  };
}
