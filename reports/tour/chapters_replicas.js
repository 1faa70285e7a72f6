// Chapters 1 to 4: where keys live, and how their replicas are read and written.

/** @param {Runs} runs @returns {Chapter} */
function hashingChapter({one_vnode: one, eight_vnodes: eight, join}) {
  const at = 1.5e6,
    end = join.data.end;
  const [few, some, many] = [one, eight, join].map(run => {
    const shares = sharesOf(run, needed(run.place(0, at))).filter(share => share > 0);
    return `${(Math.max(...shares) / Math.min(...shares)).toFixed(1)}\u00a0times`;
  });
  const moving = needed(
    changesOf(join, "ring").find(({from}) => movesOf(needed(join.place(0, from))).length),
  );
  const [before, after] = [at, end].map(time =>
    needed(join.place(0, time)).rows.map(row => row[2]),
  );
  const takers = after.filter((host, partition) => host !== before[partition]);
  const step = stepsOf(join, "ring");
  return {
    title: "Consistent hashing",
    text: [
      `Which node stores a key? The key's hash picks one of the *partitions*, which are equal
      slices of a *ring*. Nodes have positions on that ring too, and a partition belongs to the next
      node clockwise.`,
      `With one position for each node, the shares are a matter of luck. So each
      node takes many positions, its *virtual nodes*.`,
    ],
    steps: [
      stepsOf(one, "ring")(
        at,
        `Each of five nodes stands at its one position on the ring. The arrow walks clockwise
        from the key, and first meets ${one.names(needed(one.place(0, at)).replicas)}.
        The largest share is ${few} the smallest.`,
      ),
      stepsOf(eight, "ring")(
        at,
        `With 8 virtual nodes each, long and short stretches begin to even
        out. The largest share is now ${some} the smallest.`,
      ),
      step(at, `With 64 each, all five nodes are close to a fifth of the data.`),
      step(
        moving.from,
        `A sixth node joins. The marks inside the ring are the partitions that it
        takes over. Dunlin picks them so that all shares end up equal.`,
      ),
      step(
        end,
        `${takers.length} of ${after.length} partitions have moved, all to
        ${join.names([...new Set(takers)])}. With \u201chash modulo the number of nodes\u201d, five
        of every six keys would have moved.`,
      ),
    ],
    figures: [
      [few, "largest to smallest share, with 1 virtual node"],
      [some, "with 8 virtual nodes"],
      [many, "with 64 virtual nodes"],
      [percentText(takers.length / after.length), "of the partitions move in the join"],
    ],
    change: {
      run: eight,
      from: "vnodes: 8",
      to: "vnodes: 2",
      why: "See the shares with two virtual nodes each.",
    },
  };
}

/** @param {Runs} runs @returns {Chapter} */
function centresChapter({datacentres: run}) {
  const step = stepsOf(run, "ring"),
    [first, second] = factsOf(run, "write");
  const [outage] = factsOf(run, "fault", -1),
    [read] = factsOf(run, "read");
  const {replicas} = needed(run.place(0, first.at));
  const lost = run.names(replicas.filter(host => run.truth(host, second.at).state === "down"));
  return {
    title: "Replicas across data centres",
    text: [
      `A single copy would be lost with its node, so each key is stored on several nodes, its
      *replicas*. To choose them, Dunlin walks on around the ring, and prefers nodes in data centres
      that have no copy yet. Here a write succeeds once two of three replicas have it.`,
    ],
    steps: [
      step(
        whenInFlight(run, 1),
        `Six nodes stand in three data centres. ${run.name(first.other)} has
        received write #1 from a client, which makes it the write's coordinator. It sends the write
        to the key's other replicas.`,
      ),
      step(whenEverywhere(run, 1), `${run.names(replicas)} hold it: one copy in each data centre.`),
      step(
        outage.at,
        `The east loses its power. Two nodes are down, but of this key's replicas that
        is only ${lost}. Every other key also keeps two copies.`,
      ),
      step(
        read.until,
        `Write #2 succeeds on the other two replicas, and a read returns #${read.ids}.
        The write takes longer, because it must now wait for the distant south.`,
      ),
      step(
        whenEverywhere(run, 2),
        `The power is back, and ${lost} has caught up. Chapter 7
        shows how.`,
      ),
    ],
    figures: [
      [durationText(first), "for a write with all data centres"],
      [durationText(second), "for a write without the east"],
      [
        `${run.data.figures.requests_unanswered} of ${run.data.figures.requests_due}`,
        "requests failed",
      ],
    ],
    change: {
      run,
      from: "w: 2",
      to: "w: 3",
      why: "Wait for all three replicas, and the second write fails.",
      opens: "--view ring --from 8.1s",
    },
  };
}

/**
 * The two keyspaces of the run side by side, each with its key.
 * @param {Scene} scene
 */
function bothKeyspaces(scene) {
  const titles = ["Available: a cart, with R = W = 1", "Consistent: a balance, by majority"];
  const sides = titles.map((title, key) => {
    const side = {...scene, key, place: needed(scene.run.place(key, scene.at))};
    const messages = messagesInFlight(side).filter(message => message.isOfKey);
    const picture = ringPicture(side, scene.run.nodes, messages, sidesOf(scene));
    return html("div", html("h3.centred", title), picture);
  });
  return [html("div.beside", ...sides), sideLegend(scene, sidesOf(scene)), cutSentences(scene)];
}

/** @param {Run} run @returns {Step[]} */
function partitionSteps(run) {
  const step = stepsOf(run, "ring");
  const [writes, reads, later] = [
    [0, 1].map(key => factsOf(run, "write", key)[1]),
    ...[0, 1].map(turn => [0, 1].map(key => factsOf(run, "read", key)[turn])),
  ];
  const answered = (/** @type {typeof reads} */ both) => Math.max(...both.map(one => one.until));
  return [
    step(
      answered(writes),
      `Another run, with two keyspaces. The network splits, and n3 is alone. Both take a write
      through n1, which is on the side of the majority. Neither write can reach n3.`,
    ),
    step(
      answered(reads),
      `Now both clients read at n3. The available keyspace answers at once, but with
      #${reads[0].ids}, which is stale. The consistent one cannot reach a majority, so it gives an
      error instead of its old value.`,
    ),
    step(
      answered(later),
      "The network has healed, and n3 has caught up. Both clients get the new values.",
    ),
  ].map(one => ({...one, draw: bothKeyspaces}));
}

/** @param {Runs} runs @returns {Chapter} */
function quorumChapter({quorum: run, cap}) {
  const step = stepsOf(run, "ring"),
    write = factsOf(run, "write")[1],
    [read] = factsOf(run, "read");
  const reply = needed(factsOf(run, "message").find(message => message.text === "read reply"));
  return {
    title: "N, R and W, and the CAP theorem",
    text: [
      `A key has *N* replicas. The node that a client asks is the *coordinator* of that request. It
      waits for *W* replicas in a write, and for *R* in a read. If R + W is
      more than N, every read meets a replica that has the last successful write (unless other
      nodes stand in, as in chapter 6).`,
      `When the network splits, a node may not reach enough replicas. It can answer anyway and stay
      *available*, or refuse and stay *consistent*. The CAP theorem says that it cannot be both. You
      choose for each *keyspace*, which is the keys with a given prefix.`,
    ],
    steps: [
      step(
        whenInFlight(run, 2),
        `N = 3: a client sends write #2 to n1, which stores it and sends it to the other two. The
        link to n3 is slow.`,
      ),
      step(
        write.until,
        `W = 2: n1 and n2 have it, so the client is told OK after
        ${durationText(write)}. n3 still holds #1.`,
      ),
      step(
        (reply.at + reply.until) / 2,
        `R = 2: another client reads at n3, which must ask a second
        replica. ${run.name(reply.host)} replies with #${read.ids}.`,
      ),
      step(
        read.until,
        `The coordinator compares the two values, and answers with the newer one, #${read.ids}.`,
      ),
      ...partitionSteps(cap),
    ],
    figures: [
      [String(run.data.figures.stale_reads), "stale reads with R + W > N"],
      [String(cap.data.figures.stale_reads), "stale read in the available keyspace"],
      [String(cap.data.figures.reads_failed), "refused read in the consistent keyspace"],
    ],
    change: {
      run,
      from: "r: 2",
      to: "r: 1",
      why: "With R = 1, n3 answers alone, and the run fails with a stale read.",
    },
  };
}

/** @param {Runs} runs @returns {Chapter} */
function clocksChapter({clocks: run}) {
  const step = stepsOf(run, "versions"),
    writes = factsOf(run, "write"),
    {figures} = run.data;
  run.writePrefix = "D";
  return {
    title: "Vector clocks",
    text: [
      `Two replicas hold different versions of a key. Is one of them newer, or were they written
      without knowing of each other? A *vector clock* tells: for each node, it counts the writes
      through that node which the version builds on.`,
      `A version replaces another if none of its
      counts is lower. If each is ahead somewhere, Dunlin keeps both as *siblings*, for a client to
      merge. (That is with DGET and DSET. With a plain SET, the later write wins.)`,
    ],
    steps: [
      step(
        whenEverywhere(run, 1),
        "A client writes a shopping cart through n1. This is version D1.",
      ),
      step(
        whenEverywhere(run, 2),
        "It reads D1, and writes D2 through n1. The count of n1 rises, so D2 replaces D1.",
      ),
      step(
        writes[2].until,
        "The network splits. A second client reads D2, and writes D3 through n2.",
      ),
      step(
        writes[3].until,
        "A third client also reads D2, and writes D4 through n3. It knows nothing of D3.",
      ),
      step(
        Math.max(whenEverywhere(run, 3), whenEverywhere(run, 4)),
        `The network heals. D3 is ahead
        in n2's count, and D4 in n3's. Neither replaces the other, so every replica keeps both.`,
      ),
      step(
        whenEverywhere(run, 5),
        `A client reads both siblings, merges the carts, and writes D5
        through n1. Its clock covers both, so it replaces them.`,
      ),
    ],
    figures: [
      [String(figures.siblings_max), "siblings after the split"],
      [String(figures.siblings_at_end_max), "version at the end"],
      [`${figures.writes_lost} of ${writes.length}`, "writes were lost"],
    ],
    change: {
      run,
      from: "at: 3100ms",
      to: "at: 3800ms",
      why: "Write D4 after the split. It has then seen D3, and there are no siblings.",
      opens: "--view versions --from 4.5s",
    },
  };
}
