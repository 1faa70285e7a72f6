// The gossip view: what each node believes of each other, beside the truth.

/**
 * The class and the words for each letter of harness/observe/observe_gossip.c.
 * @type {Record<string, [string, string]>}
 */
const BELIEFS = {
  a: ["alive", "alive"],
  u: ["silent", "no reply"],
  s: ["suspect", "suspect"],
  d: ["dead", "dead"],
  "?": ["unknown", "unknown"],
  "-": ["unknown", "\u2013"],
};
/** @type {Record<string, string>} */
const TRUTH_CLASSES = {up: "alive", down: "dead", paused: "suspect", "cut off": "silent"};

/**
 * A node that is down or starting believes nothing.
 * @param {Scene} scene
 * @param {number} host
 */
function beliefsOf({run, at}, host) {
  return run.truth(host, at).state === "down" ? "" : (run.value("beliefs", at, host)?.of ?? "");
}

/** @param {Scene} scene @param {number} host */
function beliefCells(scene, host) {
  const {run, at} = scene,
    letters = beliefsOf(scene, host);
  const beats = letters ? run.value("heartbeats", at, host) : undefined;
  return run.nodes.map(other => {
    const [kind, words] = BELIEFS[letters[other] ?? "-"];
    return html(
      `div.belief.${kind}${other === host ? ".self" : ""}`,
      words,
      html("small", beats && kind !== "unknown" ? `\u2665 ${beats[other]}` : "\u00a0"),
    );
  });
}

/** @param {Scene} scene @param {number} host */
function truthCell({run, at}, host) {
  const {state} = run.truth(host, at);
  return html("div.belief.truth." + TRUTH_CLASSES[state], state);
}

/** @param {Scene} scene */
function beliefTable(scene) {
  const {run} = scene;
  return table(
    "beliefs",
    ["about", ...run.nodes.map(host => run.name(host))],
    [
      [html("b", "truth"), ...run.nodes.map(host => truthCell(scene, host))],
      ...run.nodes.map(host => [
        html("span", html("b", run.name(host)), " thinks"),
        ...beliefCells(scene, host),
      ]),
    ],
  );
}

/**
 * The names of the map's rows and columns. Of very many nodes, some stand for the others.
 * @param {Run} run
 * @param {number} size Of the letters
 * @param {number} top Of the strip that has the truth
 */
function beliefLabels(run, size, top) {
  const font = {"font-size": size};
  return run.nodes
    .filter(host => host % Math.ceil(1.2 * size) === 0)
    .flatMap(host => {
      const name = shortName(run.name(host));
      const transform = `translate(${host + 0.5} ${top - size / 3}) rotate(-90)`;
      return [
        svg("text", {class: "row", x: -size / 3, y: host + 0.5, ...font}, name),
        svg("text", {class: "column", transform, ...font}, name),
      ];
    });
}

/**
 * The same table without words, for many nodes.
 * @param {Scene} scene
 * @param {number} chosen
 */
function beliefMap(scene, chosen) {
  const {run, at} = scene,
    count = run.nodes.length,
    head = Math.max(1, count / 24),
    size = count / 26,
    margin = 3.2 * size;
  /** @type {Record<string, string>} */
  const paths = {alive: "", silent: "", suspect: "", dead: "", unknown: ""};
  for (const host of run.nodes) {
    paths[TRUTH_CLASSES[run.truth(host, at).state]] += `M${host} ${-1.4 * head}h1v${head}h-1z`;
    for (const alike of (beliefsOf(scene, host) || "-".repeat(count)).matchAll(/(.)\1*/g))
      paths[BELIEFS[alike[1]][0]] += `M${alike.index} ${host}h${alike[0].length}v1H${alike.index}z`;
  }
  const top = -1.4 * head - margin;
  const map = svg(
    "svg",
    {class: "beliefs", viewBox: `${-margin} ${top} ${count + margin} ${count - top}`},
    ...beliefLabels(run, size, -1.4 * head),
    svg("text", {class: "row", x: -size / 3, y: -0.9 * head, "font-size": size}, "truth"),
    ...Object.entries(paths).map(([kind, d]) => svg("path", {class: kind, d})),
    svg("rect", {y: chosen, width: count, height: 1}),
  );
  map.onclick = event => {
    const {bottom, width} = map.getBoundingClientRect();
    const rowsBelow = Math.floor(((bottom - event.clientY) / width) * (count + margin));
    scene.pick({node: Math.max(0, count - 1 - rowsBelow)});
  };
  return html(
    "div",
    map,
    html(
      "p.note",
      "The top strip is the truth about each node. Each row " +
        "below it is what one node thinks of them.",
    ),
    legend(...[..."ausd?"].map(one => BELIEFS[one])),
  );
}

/** @param {Scene} scene */
function beliefsOfMany(scene) {
  const {run, at, picks} = scene;
  const chosen = picks.node ?? run.nodes.find(host => beliefsOf(scene, host)) ?? 0;
  const cells = beliefCells(scene, chosen),
    letters = beliefsOf(scene, chosen);
  const isWell = run.nodes.map(host =>
    Number(letters[host] === "a" && run.truth(host, at).state === "up"),
  );
  return html(
    "div.beside",
    beliefMap(scene, chosen),
    html(
      "div",
      html(
        "p",
        chooser(
          "As seen by",
          run.nodes,
          host => run.name(host),
          chosen,
          node => scene.pick({node}),
        ),
      ),
      table(
        "opinions",
        ["about", "truth", "belief"],
        [...run.nodes]
          .sort((a, b) => isWell[a] - isWell[b])
          .map(host => [run.name(host), truthCell(scene, host), cells[host]]),
      ),
    ),
  );
}

/** @param {Scene} scene @returns {Child[]} */
function gossipView(scene) {
  const {run, at, place, width} = scene,
    rows = run.nodes.map(host => beliefsOf(scene, host));
  const down = place.ring.members.filter(host => run.truth(host, at).state === "down");
  const unaware = run.nodes.filter(host => down.some(other => rows[host][other] === "a"));
  const doubted = run.nodes.filter(
    host => rows[host] && rows.some(row => /^[sd]$/.test(row[host])),
  );
  const behind = run.nodes.filter(
    host => rows[host] && run.value("beliefs", at, host)?.map !== place.ring.map,
  );
  return [
    html(
      "p.lead",
      down.length ? `Down: ${run.names(down)}.` : "No member is down.",
      unaware.length > 0 && ` Not yet noticed by ${run.names(unaware)}.`,
      doubted.length > 0 && ` Running, but suspected or thought dead: ${run.names(doubted)}.`,
      behind.length > 0 && ` Without the newest cluster map: ${run.names(behind)}.`,
    ),
    (run.nodes.length + 1) * 54 <= width ? beliefTable(scene) : beliefsOfMany(scene),
    cutSentences(scene),
    html(
      "p.note",
      "\u2665 is the latest heartbeat that a node has heard of. \u201cNo reply\u201d: " +
        "the other node still counts as alive, but does not answer this one.",
    ),
  ];
}
