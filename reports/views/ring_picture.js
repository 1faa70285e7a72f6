// The ring as a picture. From the outside in: the client, the key, virtual nodes, partitions,
// partitions that move, and the nodes with their values and messages.

const RING_NAMES_MAX = 12,
  RING_MESSAGES_MAX = 60,
  CLIENT_LETTERS_MAX = 28;

/** @param {number} turn @param {number} radius */
function onCircle(turn, radius) {
  return [Math.sin(2 * Math.PI * turn), -Math.cos(2 * Math.PI * turn)].map(
    part => Math.round(100 * radius * part) / 100,
  );
}

/**
 * One path for each node.
 * @param {(number | undefined)[]} hosts Of each partition
 * @param {number} radius
 * @param {number} width
 * @param {string} name
 */
function ringBand(hosts, radius, width, name) {
  const half = (hosts.length <= 128 ? 0.46 : 0.5) / hosts.length;
  /** @type {Map<number, string>} */
  const paths = new Map();
  hosts.forEach((host, partition) => {
    const turn = partition / hosts.length,
      arc = `A${radius} ${radius} 0 0 1 `;
    if (host !== undefined)
      paths.set(
        host,
        `${paths.get(host) ?? ""}M${onCircle(turn - half, radius)}` +
          arc +
          onCircle(turn, radius) +
          arc +
          onCircle(turn + half, radius),
      );
  });
  return [...paths].map(([host, d]) =>
    svg("path", {class: name, d, stroke: nodeColour(host), "stroke-width": width}),
  );
}

/** @param {Scene} scene @param {number[]} members */
function ringTokens(scene, members) {
  return members.map(host => {
    const turns = tokensOf(scene, host);
    const width = Math.max(0.4, Math.min(4, 200 / members.length / turns.length));
    return svg("path", {
      class: "tokens",
      stroke: nodeColour(host),
      "stroke-width": width,
      d: turns.map(turn => `M${onCircle(turn, 153)}L${onCircle(turn, 163)}`).join(""),
    });
  });
}

/** @param {string} words @param {number} most */
function clipped(words, most) {
  return words.length <= most ? words : words.slice(0, most - 1) + "\u2026";
}

/**
 * What a node holds of the key, as a label below its disc.
 * @param {Scene} scene
 * @param {number} host
 */
function ringValue({run, at, key}, host) {
  const own = run.value("copy", at, host, key);
  const copy = own ?? run.hints(key, at).find(hint => hint.keeper === host)?.copy;
  const visible = copy?.siblings.filter(one => !(one[3] & SIBLING.overtaken)) ?? [];
  if (visible.length === 0) return undefined;
  const names = visible.map(one => chipOf(run, one).textContent).join(" ");
  // "tombstone #4" is too long. A lone copy keeps its kind, and all others keep their numbers.
  const brief =
    own && visible.length === 1
      ? names.replace(/^(tombstone|expired) .*/, "$1")
      : names.replace(/(tombstone|expired) (?=#)/g, "");
  const words = clipped((own ? "" : "hint ") + brief, 10),
    width = 10 + 7 * words.length;
  return svg(
    "g",
    {class: "value"},
    svg("rect", {x: -width / 2, y: 11, width, height: 17, rx: 5, fill: writeColour(visible[0][4])}),
    svg("text", {y: 19.5, class: "light", "font-size": 11}, words),
  );
}

/**
 * What is wrong with a node, or else on which side of a split it is.
 * @param {string} state
 * @param {number} side -1: the network has no sides
 * @param {Seat} seat
 */
function ringBadge(state, side, {x, size}) {
  // All nodes of a split have a badge, and one on top would cover the value of the node above.
  const corner = side < 0 ? "16 -16" : `${x < -1 ? -21 : 21} -8`;
  const transform = size > 10 ? `translate(${corner})` : `scale(${size / 8})`;
  const sign = {down: "M-3-3l6 6m0-6l-6 6", paused: "M-2-3v6m4 0v-6"}[state];
  if (!sign && side >= 0)
    return svg(
      "g",
      {transform, class: "badge side"},
      svg("circle", {r: 8, fill: sideColour(side)}),
      svg("text", {class: "light", "font-size": 10}, sideName(side)),
    );
  const mark = svg("path", {d: sign ?? "M-4 0h8"});
  return state !== "up" && svg("g", {transform, class: "badge"}, svg("circle", {r: 8}), mark);
}

/** @param {Scene} scene @param {number} host @param {Seat} seat @param {number} side */
function ringNode(scene, host, {x, y, size}, side) {
  const {run, at, place} = scene;
  const {state} = run.truth(host, at),
    role = roleOf(place, host),
    hasName = size > 10;
  const isFaded = state === "down" || state === "paused",
    name = shortName(run.name(host));
  return svg(
    "g",
    {transform: `translate(${x} ${y})`, class: "seat", "data-host": host},
    svg("title", {}, `${run.name(host)}: ${state}${role && ", " + role}`),
    hasName &&
      role &&
      svg("circle", {r: size + 4, class: role === "fallback" ? "halo dashed" : "halo"}),
    svg("circle", {r: size, fill: isFaded ? "#9aa3b5" : nodeColour(host)}),
    hasName && svg("text", {class: "light", "font-size": name.length > 3 ? 11 : 13}, name),
    hasName && ringValue(scene, host),
    ringBadge(state, side, {x, y, size}),
  );
}

/**
 * An arrow that has come as far as the message. Each direction has its own side of the line.
 * @param {Seat} from
 * @param {Seat} to
 * @param {number} progress
 * @param {string} kind
 */
function ringMessage(from, to, progress, kind) {
  const length = Math.hypot(to.x - from.x, to.y - from.y),
    start = from.size + 22;
  const angle = (Math.atan2(to.y - from.y, to.x - from.x) * 180) / Math.PI;
  const tip = start + progress * Math.max(0, length - start - to.size - 4);
  return svg(
    "g",
    {class: "message " + kind, transform: `translate(${from.x} ${from.y}) rotate(${angle})`},
    svg("path", {d: `M0 4H${kind.includes("lost") ? tip : length}`}),
    svg("polygon", {points: `${tip},4 ${tip - 12},0 ${tip - 9},4 ${tip - 12},8`}),
  );
}

/**
 * A wall from the middle of the ring between each two neighbours on different sides.
 * @param {Map<number, Seat>} named
 * @param {(host: number) => number} sideOf
 */
function ringWalls(named, sideOf) {
  const around = [...named]
    .map(([host, {x, y}]) => ({side: sideOf(host), turn: Math.atan2(x, -y) / (2 * Math.PI)}))
    .sort((a, b) => a.turn - b.turn);
  const walls = around.map(({side, turn}, i) => {
    const next = around[i + 1] ?? around[0];
    return side === next.side ? "" : `M0 0L${onCircle(turn + clockwise(turn, next.turn) / 2, 131)}`;
  });
  return svg("path", {class: "cut", d: walls.join("")});
}

/**
 * Single links that are cut, where the network has no sides.
 * @param {Scene} scene
 * @param {Map<number, Seat>} named
 */
function ringCuts({run, at}, named) {
  const lines = [...named].flatMap(([host, from]) =>
    run.truth(host, at).blocked.map(other => {
      const to = named.get(other);
      return to ? `M${from.x} ${from.y}l${(to.x - from.x) * 0.45} ${(to.y - from.y) * 0.45}` : "";
    }),
  );
  return svg("path", {class: "cut", d: lines.join("")});
}

/**
 * A shade behind the nodes of each data centre, and its name if there is room.
 * @param {Scene} scene
 * @param {number[]} members Sorted by data centre
 */
function ringCentres(scene, members) {
  const centres = members.map(host => centreOf(scene, host)),
    names = [...new Set(centres)];
  if (names.length < 2 || members.length > RING_NAMES_MAX) return [];
  return names.map(name => {
    const first = centres.indexOf(name) / members.length,
      last = centres.lastIndexOf(name) / members.length;
    const middle = (first + last) / 2,
      [x, y] = onCircle(middle, 44),
      arc = "A90 90 0 0 1 ";
    const d = `M${onCircle(first, 90)}${arc}${onCircle(middle, 90)}${arc}${onCircle(last, 90)}h0`;
    return svg(
      "g",
      {class: "centre"},
      svg("path", {d, "stroke-width": Math.min(56, 520 / members.length)}),
      names.length <= 3 && name.length <= 7 && svg("text", {x, y}, name),
    );
  });
}

/** @param {Map<number, Seat>} seats */
function ringSpokes(seats) {
  return [...seats].map(([host, {x, y, token = 0}]) =>
    svg("path", {
      class: "spoke",
      stroke: nodeColour(host),
      d: `M${x} ${y}L${onCircle(token, 130)}L${onCircle(token, 153)}`,
    }),
  );
}

/**
 * The client stands in the corner next to its coordinator. An arrow shows its request, and another
 * one the answer.
 * @param {Scene} scene
 * @param {Map<number, Seat>} seats
 */
function ringClient(scene, seats) {
  const request = currentRequest(scene),
    seat = request && seats.get(request.coordinator);
  if (!request || !seat) return undefined;
  const [kind, answer] = request.answer ?? ["waiting", "waits \u2026"];
  const lines = [scene.run.name(request.client), request.question, answer].map(words =>
    clipped(words, CLIENT_LETTERS_MAX),
  );
  // The box grows as far as the ring allows, and then its letters shrink.
  const letters = Math.max(...lines.map(words => words.length)),
    width = Math.max(110, Math.min(150, 14 + 8.5 * letters));
  const x = (seat.x > 1 ? 1 : -1) * (243 - width / 2),
    y = seat.y > 1 ? 174 : -174,
    corner = {x: Math.sign(x) * 139, y: 0.87 * y, size: 6};
  const font = {"font-size": Math.min(13, (width - 14) / (0.65 * letters))};
  return svg(
    "g",
    {class: "client " + kind},
    ringMessage(corner, seat, 1, "request"),
    request.answer && ringMessage(seat, corner, 1, "answer"),
    svg("rect", {x: x - width / 2, y: y - 28, width, height: 56, rx: 8}),
    ...lines.map((words, i) => svg("text", {x, y: y + 17 * (i - 1), ...font}, words)),
  );
}

/** @param {number} turn */
function ringKey(turn) {
  const [x, y] = onCircle(turn, 188);
  return svg(
    "g",
    {class: "pin"},
    svg("path", {d: `M${onCircle(turn, 129)}L${x} ${y}`}),
    svg("circle", {cx: x, cy: y, r: 14}),
    svg("text", {x, y, class: "light", "font-size": 11}, "key"),
  );
}

/**
 * @param {Scene} scene
 * @param {number[]} members
 * @param {ReturnType<typeof messagesInFlight>} messages
 * @param {number[][]} sides
 */
function ringPicture(scene, members, messages, sides) {
  const {place} = scene,
    walk = walkOf(scene),
    owners = place.rows.map(ownersOf);
  const centres = ringCentres(scene, members);
  const isEven = walk.length === 0 || centres.length > 0 || members.length > RING_NAMES_MAX;
  const seats = isEven ? evenSeats(place, members) : seatsAtTokens(place, members, walk);
  const named = new Map([...seats].filter(([, seat]) => seat.size > 10));
  const sideOf = (/** @type {number} */ host) => sides.findIndex(side => side.includes(host));
  return svg(
    "svg",
    {class: "ring", viewBox: "-245 -204 490 408", role: "img", "aria-label": "The ring"},
    ...ringBand(
      owners.map(one => one.present[0]),
      142,
      16,
      "partitions",
    ),
    ...ringBand(
      owners.map(one => one.joining[0] ?? one.leaving[0]),
      126,
      10,
      "moving",
    ),
    ...ringTokens(scene, members),
    sides.length ? ringWalls(named, sideOf) : ringCuts(scene, named),
    ...(isEven ? centres : ringSpokes(seats)),
    ringWalk(place, walk),
    ringClient(scene, seats),
    ...messages
      .slice(0, RING_MESSAGES_MAX)
      .reverse()
      .map(one => {
        const from = seats.get(one.from),
          to = seats.get(one.to);
        return (
          from &&
          to &&
          ringMessage(
            from,
            to,
            one.progress,
            `${one.isOfKey ? "own" : "other"} ${one.fate && "lost"}`,
          )
        );
      }),
    ...[...seats].map(([host, seat]) => ringNode(scene, host, seat, sideOf(host))),
    place.partition >= 0 && ringKey(place.partition / place.rows.length),
  );
}
