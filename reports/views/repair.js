// The repair view: two replicas' Merkle trees, from the roots down to the keys that differ, and the
// anti-entropy session that finds those. A tree is a root above 256 leaves (engine/data/merkle.h).

const TREE_PARTITION_BITS = 14,
  ROOTS_SHOWN = 64,
  LEAVES_LISTED = 6;

/** @typedef {{root: string, leaves: (string | undefined)[]}} Tree */

/** @param {Scene} scene @param {number} host @param {number} partition */
function treeText({run, at, place}, host, partition) {
  return (
    run.value("tree", at, host, (place.keyspace.keyClass << TREE_PARTITION_BITS) | partition) ??
    "0".repeat(16)
  );
}

/** @param {string} text @returns {Tree} */
function parseTree(text) {
  const leaves = Array(256).fill(undefined);
  for (const leaf of text.slice(16).match(/.{8}/g) ?? [])
    leaves[parseInt(leaf.slice(0, 2), 16)] = leaf.slice(2);
  return {root: text.slice(0, 16), leaves};
}

/**
 * The latest one among these nodes.
 * @param {Scene} scene
 * @param {"repair" | "compared"} kind
 * @param {number[]} hosts
 */
function latestSession({run, at}, kind, hosts) {
  return run
    .tracks(kind)
    .filter(track => hosts.includes(track.host) && hosts.includes(track.peer))
    .flatMap(track => {
      const sample = run.sample(track, at);
      return sample ? [{...sample.value, at: sample.from, pair: [track.host, track.peer]}] : [];
    })
    .sort((a, b) => a.at - b.at)
    .pop();
}

/**
 * Two that differ, or else the two that repaired last.
 * @param {Scene} scene
 * @param {number} partition
 * @param {number[]} replicas
 */
function pairToCompare(scene, partition, replicas) {
  const {node = -1, peer = -1} = scene.picks;
  const differ = new Set(replicas.map(host => treeText(scene, host, partition))).size > 1;
  const last = differ
    ? []
    : (latestSession(scene, "repair", replicas)?.pair.sort((a, b) => a - b) ?? []);
  const first = replicas.includes(node) ? node : (last[0] ?? replicas[0]);
  const unlike = replicas.filter(
    host => treeText(scene, host, partition) !== treeText(scene, first, partition),
  );
  return [
    first,
    [peer, ...unlike, ...last, ...replicas].filter(
      host => host !== first && replicas.includes(host),
    )[0],
  ];
}

/** @param {Scene} scene @param {number[]} pair @param {number} chosen */
function rootRow(scene, [node, peer], chosen) {
  const shared = [...scene.place.rows.keys()].filter(partition =>
    [node, peer].every(host => ownersOf(scene.place.rows[partition]).replicas.includes(host)),
  );
  const unlike = new Set(
    shared.filter(one => treeText(scene, node, one) !== treeText(scene, peer, one)),
  );
  const shown = [...new Set([chosen, ...unlike, ...shared])]
    .slice(0, ROOTS_SHOWN)
    .sort((a, b) => a - b);
  return [
    html(
      "h3",
      "1. Roots ",
      html("small", `${unlike.size} of ${shared.length} shared partitions differ`),
    ),
    html(
      "div.roots",
      ...shown.map(partition =>
        Object.assign(
          button(
            String(partition),
            () => scene.pick({node, peer, partition}),
            partition === chosen,
          ),
          {className: unlike.has(partition) ? "differs" : "same"},
        ),
      ),
      shown.length < shared.length && "\u2026",
    ),
  ];
}

/**
 * @param {Scene} scene
 * @param {number} host
 * @param {Tree} tree
 * @param {Tree} other
 * @param {number[]} repaired
 */
function treePicture(scene, host, tree, other, repaired) {
  const corner = (/** @type {number} */ leaf) => ({x: (leaf % 16) * 10, y: 46 + (leaf >> 4) * 8});
  const unlike = [...tree.leaves.keys()].filter(leaf => tree.leaves[leaf] !== other.leaves[leaf]);
  const leaves = tree.leaves.map((hash, leaf) =>
    svg(
      "rect",
      {
        ...corner(leaf),
        width: 9,
        height: 7,
        rx: 1.5,
        class:
          "leaf " +
          (unlike.includes(leaf)
            ? "differs"
            : repaired.includes(leaf)
              ? "repaired"
              : hash
                ? "same"
                : "empty"),
      },
      svg("title", {}, `leaf ${leaf}: ${hash ?? "empty"}`),
    ),
  );
  const fan = [...Array(16).keys()].map(column => `M80 22L${column * 10 + 4.5} 45`).join("");
  const descent = unlike
    .slice(0, 16)
    .map(corner)
    .map(({x, y}) => `M80 22L${x + 4.5} 45V${y}`)
    .join("");
  return html(
    "figure",
    html("figcaption", nodeLabel(scene, host)),
    svg(
      "svg",
      {viewBox: "0 0 160 174"},
      svg("path", {class: "fan", d: fan}),
      ...leaves,
      svg("path", {class: "descent", d: descent}),
      svg("rect", {
        x: 25,
        width: 110,
        height: 22,
        rx: 6,
        class: tree.root === other.root ? "same" : "differs",
      }),
      svg(
        "text",
        {x: 80, y: 11, class: tree.root === other.root ? "root" : "root light"},
        "root " + tree.root.slice(0, 8),
      ),
    ),
  );
}

/** @param {Scene} scene @param {number[]} pair @param {number} partition @param {number[]} leaves */
function leafKeys({run, at, place}, pair, partition, leaves) {
  const keys = run.keys
    .filter(key => leaves.includes(run.value("key", 0, 0, key)?.leaf ?? -1))
    .flatMap(key => {
      const its = run.place(key, at);
      if (its?.partition !== partition || its.keyspace.keyClass !== place.keyspace.keyClass)
        return [];
      const copies = pair.map(host => run.value("copy", at, host, key));
      return copies.some(Boolean) ? [{key, leaf: its.leaf, copies}] : [];
    })
    .sort((a, b) => a.leaf - b.leaf);
  if (!keys.length)
    return html("p.note", leaves.length ? "This page leaves those keys out." : "None to compare.");
  return table(
    "leaves",
    ["leaf", "key", ...pair.map(host => run.name(host))],
    keys.map(({key, leaf, copies}) => [
      String(leaf),
      run.data.keys[key],
      ...copies.map(copy => (copy ? html("span", ...chipsOf(run, copy)) : "nothing")),
    ]),
  );
}

/** @param {Scene} scene @param {NonNullable<ReturnType<typeof latestSession>>} session */
function sessionReport({run}, {pair, begun, phase, roots, trees, leaves, keys, sent, held}) {
  const doing = {
    complete: "It is complete",
    "broken off": "It broke off",
    copying: "It is copying keys",
  }[phase];
  const most = Math.max(sent[0] + sent[1], ...held);
  /** @type {[string, number, string][]} */
  const amounts = [
    ["hashes sent", sent[0], "#59627a"],
    ["data sent", sent[1], "#59627a"],
  ];
  pair.forEach((host, i) => amounts.push([`${run.name(host)} holds`, held[i], nodeColour(host)]));
  return html(
    "div.session",
    html(
      "p",
      `${run.name(pair[0])} began it at ${timeText(begun / 1000)}. ` +
        `${doing ?? "It is comparing " + phase}: ${trees} of ${counted(roots, "root")} and ` +
        `${counted(leaves, "leaf", "leaves")} differed, and ${counted(keys, "version was", "versions were")} exchanged.`,
    ),
    html(
      "div.amounts",
      ...amounts.flatMap(([name, bytes, colour]) => [
        html("span", name),
        bar([bytes / most, colour]),
        html("b", sizeText(bytes)),
      ]),
    ),
  );
}

/** @param {Scene} scene @returns {Child[]} */
function repairView(scene) {
  const {run, place, picks} = scene;
  const partition = Math.min(
    picks.partition ?? Math.max(0, place.partition),
    place.rows.length - 1,
  );
  const replicas = ownersOf(place.rows[partition]).replicas.sort((a, b) => a - b);
  if (replicas.length < 2)
    return [html("p.note", "With one replica, there is nothing to compare.")];
  const pair = pairToCompare(scene, partition, replicas),
    [node, peer] = pair;
  const trees = pair.map(host => parseTree(treeText(scene, host, partition)));
  const session = latestSession(scene, "repair", pair),
    idle = latestSession(scene, "compared", pair);
  const unlike = [...trees[0].leaves.keys()].filter(
    leaf => trees[0].leaves[leaf] !== trees[1].leaves[leaf],
  );
  const repaired = (session?.found ?? [])
    .filter(leaf => leaf >> 8 === ((place.keyspace.keyClass << TREE_PARTITION_BITS) | partition))
    .map(leaf => leaf & 255);
  const listed = [
    ...new Set([...unlike.filter(leaf => leaf === place.leaf), ...unlike, ...repaired]),
  ];
  const nameOf = (/** @type {number} */ host) => run.name(host);
  return [
    html(
      "p.lead",
      chooser("Compare", replicas, nameOf, node, host => scene.pick({...picks, node: host})),
      " ",
      chooser(
        "with",
        replicas.filter(host => host !== node),
        nameOf,
        peer,
        host => scene.pick({...picks, node, peer: host}),
      ),
    ),
    html(
      "div.beside",
      html(
        "div",
        ...rootRow(scene, pair, partition),
        html(
          "h3",
          "2. Leaves ",
          html("small", `${unlike.length} of 256 differ in partition ${partition}`),
        ),
        html(
          "div.trees",
          ...pair.map((host, i) => treePicture(scene, host, trees[i], trees[1 - i], repaired)),
        ),
        legend(
          ["same", "same hash"],
          ["differs", "differs"],
          ["repaired", "repaired"],
          ["empty", "no keys"],
        ),
      ),
      html(
        "div",
        html(
          "h3",
          "3. Keys ",
          html(
            "small",
            listed.length > LEAVES_LISTED ? "in the first of those leaves" : "in those leaves",
          ),
        ),
        leafKeys(scene, pair, partition, listed.slice(0, LEAVES_LISTED)),
        html("h3", "The latest repair"),
        session
          ? sessionReport(scene, session)
          : html("p.note", "These two have not found a difference yet."),
        idle &&
          idle.at > (session?.at ?? 0) &&
          html(
            "p.note",
            `A comparison at ${timeText(idle.at)} `,
            idle.phase === "complete"
              ? `found equal roots, for ${sizeText(idle.sent[0])}.`
              : "broke off.",
          ),
      ),
    ),
  ];
}
