// The ring as a picture. From the outside in: the key, virtual nodes, partitions, partitions that
// move, and the nodes with their messages. Positions are turns, clockwise from the top.

const RING_NAMES_MAX = 12,
  RING_MESSAGES_MAX = 60;

/** @typedef {{x: number, y: number, size: number}} Seat */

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
function ringTokens({run, at}, members) {
  return members.map(host => {
    const turns = (run.value("member", at, host)?.tokens.match(/.../g) ?? []).map(
      digits => parseInt(digits, 16) / 4096,
    );
    const width = Math.max(0.4, Math.min(4, 200 / members.length / turns.length));
    return svg("path", {
      class: "tokens",
      stroke: nodeColour(host),
      "stroke-width": width,
      d: turns.map(turn => `M${onCircle(turn, 153)}L${onCircle(turn, 163)}`).join(""),
    });
  });
}

/**
 * In a large cluster only the key's nodes have room for a name. The others are dots around them.
 * @param {Place} place
 * @param {number[]} members
 * @returns {Map<number, Seat>}
 */
function ringSeats(place, members) {
  const isLarge = members.length > RING_NAMES_MAX;
  const named = isLarge ? [...place.replicas, ...place.fallbacks].slice(0, 9) : members;
  const radius = named.length === 1 ? 0 : isLarge ? 68 : 90;
  return new Map(
    members.map((host, i) => {
      const rank = named.indexOf(host);
      const [x, y] =
        rank < 0 ? onCircle(i / members.length, 112) : onCircle(rank / named.length, radius);
      return [host, {x, y, size: rank < 0 ? Math.min(7, 300 / members.length) : 18}];
    }),
  );
}

/** @param {Scene} scene @param {number} host @param {Seat} seat */
function ringNode({run, at, place}, host, {x, y, size}) {
  const {state} = run.truth(host, at),
    role = roleOf(place, host),
    hasName = size > 10;
  const isFaded = state === "down" || state === "paused",
    name = shortName(run.name(host));
  const sign = {down: "M-3-3l6 6m0-6l-6 6", paused: "M-2-3v6m4 0v-6"}[state] ?? "M-4 0h8";
  const badge = hasName ? "translate(16 -16)" : `scale(${size / 8})`;
  return svg(
    "g",
    {transform: `translate(${x} ${y})`, class: "seat"},
    svg("title", {}, `${run.name(host)}: ${state}${role && ", " + role}`),
    hasName &&
      role &&
      svg("circle", {r: size + 4, class: role === "fallback" ? "halo dashed" : "halo"}),
    svg("circle", {r: size, fill: isFaded ? "#9aa3b5" : nodeColour(host)}),
    hasName && svg("text", {class: "light", "font-size": name.length > 3 ? 11 : 13}, name),
    state !== "up" &&
      svg("g", {transform: badge, class: "badge"}, svg("circle", {r: 8}), svg("path", {d: sign})),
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

/** @param {Scene} scene @param {Map<number, Seat>} seats */
function ringCuts({run, at}, seats) {
  const named = new Map([...seats].filter(([, seat]) => seat.size > 10));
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

/** @param {number} turn */
function ringKey(turn) {
  const [x, y] = onCircle(turn, 181);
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
 */
function ringPicture(scene, members, messages) {
  const {place} = scene,
    seats = ringSeats(place, members),
    owners = place.rows.map(ownersOf);
  return svg(
    "svg",
    {class: "ring", viewBox: "-197 -197 394 394", role: "img", "aria-label": "The ring"},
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
    ...ringCentres(scene, members),
    ringCuts(scene, seats),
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
    ...[...seats].map(([host, seat]) => ringNode(scene, host, seat)),
    place.partition >= 0 && ringKey(place.partition / place.rows.length),
  );
}
