// The ring view: who stores what, and what is on its way. ring_picture.js draws the circle.

/** A message that never arrives is shown for this long. */
const LOST_MESSAGE_SHOWN = 100e3;
const SIDES_NAMED_MAX = 4;

/**
 * Each node's part of all copies.
 * @param {Run} run
 * @param {Place} place
 */
function sharesOf(run, place) {
  const counts = run.nodes.map(() => 0),
    copies = place.rows.flatMap(row => ownersOf(row).present);
  for (const host of copies) counts[host]++;
  return counts.map(count => count / copies.length);
}

/** @param {Scene} scene @param {number} host */
function centreOf({run, at}, host) {
  return run.value("member", at, host)?.centre ?? "";
}

/** @param {Place} place */
function movesOf(place) {
  return place.rows.filter(([was, will]) => was !== will).map(ownersOf);
}

/** @param {Place} place @param {number} host */
function roleOf(place, host) {
  if (place.joining.includes(host)) return "next replica";
  if (place.leaving.includes(host)) return "leaving replica";
  if (place.replicas.includes(host)) return "replica";
  return place.fallbacks.includes(host) ? "fallback" : "";
}

/**
 * Those about the key come first.
 * @param {Scene} scene
 */
function messagesInFlight({run, at, key}) {
  const delay = (/** @type {number} */ about) => (about < 0 ? run.afterglow.message : 0);
  return run.data.facts
    .filter(
      fact =>
        fact[2] === FACT.message &&
        fact[0] <= at &&
        at < (fact[1] < 0 ? fact[0] + LOST_MESSAGE_SHOWN : fact[1] + delay(fact[5])),
    )
    .map(([sent, arrives, , from, to, about, , text]) => {
      const fate = arrives < 0 ? "lost" : run.truth(from, at).blocked.includes(to) ? "held up" : "";
      const progress = fate ? 0 : (at - sent) / (arrives + delay(about) - sent);
      return {from, to, text, fate, progress, isOfKey: key >= 0 && about === key};
    })
    .sort((a, b) => Number(b.isOfKey) - Number(a.isOfKey));
}

/** @param {Scene} scene */
function ringSummary({run, key, place}) {
  const {n, r, w, rPlace, wPlace, centres, linearizable} = place.keyspace;
  const rule = linearizable ? "by majority" : `R = ${rPlace || r}, W = ${wPlace || w}`;
  const counts = Object.entries(centres ?? {}).map(([centre, count]) => `${count} in ${centre}`);
  const replicas = `N = ${counts.join(" + ") || n}`;
  const quorums = n === 1 ? "one copy" : `${replicas}, ${rule}`.replaceAll(" = ", "\u00a0=\u00a0");
  if (place.partition < 0) return html("p.lead", `${place.rows.length} partitions (${quorums}).`);
  return html(
    "p.lead",
    "The key ",
    html("b.key", run.data.keys[key]),
    ` is in partition ${place.partition} of ` +
      `${place.rows.length}, on ${run.names(place.present)} (${quorums}).`,
  );
}

/** @param {Scene} scene @param {number[]} members */
function memberTable(scene, members) {
  const {run, at, key, place} = scene;
  const shares = sharesOf(run, place),
    most = Math.max(...shares),
    hints = run.hints(key, at);
  const order =
    members.length > RING_NAMES_MAX
      ? [...new Set([...place.replicas, ...place.fallbacks, ...members])]
      : members;
  return table(
    "members",
    ["node", "share of copies", "for this key"],
    order.map(host => [
      nodeLabel(scene, host, centreOf(scene, host)),
      html("span.share", bar([shares[host] / most, nodeColour(host)]), percentText(shares[host])),
      html(
        "span",
        roleOf(place, host),
        " ",
        ...chipsOf(run, run.value("copy", at, host, key)),
        ...hints
          .filter(hint => hint.keeper === host)
          .map(hint =>
            html("span.hint", ...chipsOf(run, hint.copy), `hint for ${run.name(hint.replica)}`),
          ),
      ),
    ]),
  );
}

/**
 * The nodes of each side, if the network is split so that no link joins two sides or is cut in one.
 * @param {Scene} scene
 */
function sidesOf({run, at}) {
  const reached = run.nodes.map(host => {
    const blocked = new Set(run.truth(host, at).blocked);
    return run.nodes.filter(other => !blocked.has(other));
  });
  const sides = reached.filter((side, host) => side[0] === host);
  const isClean = reached.every(side => `${side}` === `${reached[side[0]]}`);
  return isClean && sides.length > 1 && sides.flat().length === run.nodes.length ? sides : [];
}

/** @param {number} side */
function sideName(side) {
  return side < 26 ? String.fromCharCode(65 + side) : `${side + 1}`;
}

/** @param {Scene} scene @param {number[][]} sides */
function sideLegend(scene, sides) {
  const items = sides.slice(0, SIDES_NAMED_MAX).map((hosts, side) => {
    const names = withRanges(hosts.map(host => scene.run.name(host)).join(" "));
    const centres = [...new Set(hosts.map(host => centreOf(scene, host)))];
    const where = centres.length === 1 && centres[0] ? ` in ${centres[0]}` : "";
    const badge = styled(html("b", sideName(side)), {background: sideColour(side)});
    return html("span", badge, ` ${clipped(names, 60)}${where}`);
  });
  const more = sides.length > SIDES_NAMED_MAX && `and ${sides.length - SIDES_NAMED_MAX} more`;
  return sides.length > 0 && html("p.sides", "The network is split:", ...items, more);
}

/** @param {number} side */
function sideColour(side) {
  return ["#c0282d", "#1d2433", "#6b3fa0", "#8a5a00"][side % 4];
}

/**
 * A sentence for each group of nodes that has lost the same links.
 * @param {Scene} scene
 */
function cutSentences({run, at}) {
  /** @type {Map<string, number[]>} */
  const groups = new Map();
  for (const host of run.nodes) {
    const blocked = run.truth(host, at).blocked.join();
    if (blocked) groups.set(blocked, [...(groups.get(blocked) ?? []), host]);
  }
  const sentences = [...groups]
    .slice(0, 4)
    .map(
      ([blocked, hosts]) =>
        `${run.names(hosts)} cannot reach ${run.names(blocked.split(",").map(Number))}.`,
    );
  return (
    groups.size > 0 &&
    html("p.cuts", sentences.join(" "), groups.size > 4 && " More links are cut.")
  );
}

/** @param {Scene} scene @param {ReturnType<typeof messagesInFlight>} messages */
function flightNote({run, at}, messages) {
  const [from, until] = run.data.spans[0];
  if (until >= 0 && (at < from || at > until))
    return html(
      "p.note",
      `This page has all messages from ${timeText(from)} to ${timeText(until)}.`,
    );
  return (
    messages.length > 0 &&
    html(
      "p.note.flight",
      "Messages in flight: ",
      listed(
        messages.map(
          one =>
            `${one.text} ${run.name(one.from)}\u2192${run.name(one.to)}${one.fate && ` (${one.fate})`}`,
        ),
      ),
      ".",
    )
  );
}

/** @param {Scene} scene @returns {Child[]} */
function ringView(scene) {
  const {run, place} = scene;
  const members = [...place.ring.members].sort(
    (a, b) => centreOf(scene, a).localeCompare(centreOf(scene, b)) || a - b,
  );
  const messages = messagesInFlight(scene),
    moves = movesOf(place),
    sides = sidesOf(scene);
  const takers = [...new Set(moves.flatMap(move => move.joining))];
  return [
    ringSummary(scene),
    html(
      "div.beside",
      ringPicture(scene, members, messages, sides),
      html(
        "div",
        memberTable(scene, members),
        sideLegend(scene, sides),
        cutSentences(scene),
        moves.length > 0 &&
          html(
            "p.moves",
            counted(moves.length, "partition is", "partitions are"),
            takers.length ? ` moving to ${run.names(takers)}` : " losing a replica",
            " (the inner marks).",
          ),
        flightNote(scene, messages),
        legend(
          ["tick", "virtual node"],
          ["band", "partition, in its first node's colour"],
          place.partition >= 0 && walkOf(scene).length > 0 && ["stroke", "the walk from the key"],
          ["solid", "replica: stores the key"],
          place.fallbacks.length > 0 && ["dashed", "fallback"],
        ),
      ),
    ),
  ];
}
