// The controls that act on the cluster. The views are drawn anew in each frame, so all that can be
// clicked or focused lies outside them, even the buttons over the ring's nodes.

const KEYS_OFFERED = 50;

/** @type {Record<string, (node: string) => Yaml>} By the ids of their buttons */
const FAULT_BUTTONS = {
  kill: nodes => ({kind: "crash", nodes}),
  restart: nodes => ({kind: "restart", nodes}),
  reboot: nodes => ({kind: "stop", nodes, for: "1s"}),
  freeze: nodes => ({kind: "pause", nodes}),
  resume: nodes => ({kind: "resume", nodes}),
  isolate: node => ({kind: "partition", groups: [node, "rest"]}),
  wipe: nodes => ({kind: "disk_wipe", nodes, for: "1s"}),
  behind: nodes => ({kind: "clock_step", nodes, by: "-1h"}),
  ahead: nodes => ({kind: "clock_step", nodes, by: "1h"}),
  heal: () => ({kind: "heal"}),
};

/** @param {string} selector */
function allOf(selector) {
  return /** @type {HTMLInputElement[]} */ ([...document.querySelectorAll(selector)]);
}

/** @param {string} id @param {(string | number)[][]} options Value, name @param {unknown} chosen */
function offer(id, options, chosen) {
  update(id, ...options.map(([value, name = value]) => new Option(`${name}`, `${value}`)));
  control(id).value = `${chosen}`;
}

/**
 * Of two buttons that share a place, shows one, which inherits the focus.
 * @param {string[]} ids
 */
function showFirst(...ids) {
  const [shown, other] = ids.map(byId),
    hadFocus = document.activeElement === other;
  shown.hidden = false;
  other.hidden = true;
  if (hadFocus) shown.focus();
}

class Desk {
  /** @param {Playground} page */
  constructor(page) {
    this.page = page;
    this.node = 0;
    /** @type {Map<string, Yaml>} Each keyspace as it was before it became linearizable */
    this.former = new Map();
    /** @type {Set<number> | undefined} One side of a split, while that side is being chosen */
    this.side = undefined;
    for (const [id, faultOf] of Object.entries(FAULT_BUTTONS))
      byId(id).onclick = () => this.inject(faultOf(page.played.run.name(this.node)));
    for (const one of allOf("[data-send]")) one.onclick = () => this.send(one.dataset.send ?? "");
    for (const name of ["kind", "n", "r", "w"]) byId(name).onchange = () => this.configure(name);
    for (const box of allOf("[data-demand]"))
      box.onchange = () => {
        const {checked, dataset} = box;
        page.rewrite(draft => draft.demand(dataset.demand ?? "", checked));
      };
    byId("grow").onclick = () => page.act(draft => draft.addNode(), 500e3);
    byId("split").onclick = () => this.chooseSide(new Set());
    byId("split-cancel").onclick = () => this.chooseSide(undefined);
    byId("split-apply").onclick = () => {
      const names = [...(this.side ?? [])].map(host => page.played.run.name(host));
      this.inject({kind: "partition", groups: [names.join(" "), "rest"]});
      this.chooseSide(undefined);
    };
  }

  /** @param {Yaml} fault */
  inject(fault) {
    this.page.act(draft => draft.addFault(fault), fault.for ? 1500e3 : 500e3);
  }

  /** @param {string} operation */
  send(operation) {
    const {node, page} = this,
      {key} = page;
    page.act(draft => draft.addOperation(operation, key, node), 200e3, node);
  }

  keyspace() {
    return this.page.played.run.place(this.page.key, 0)?.keyspace;
  }

  /** @param {string} name */
  configure(name) {
    const {value} = control(name);
    this.page.rewrite(draft => {
      const keyspace = this.keyspace();
      if (!keyspace) return;
      const id = `${draft.tree.name} ${keyspace.database} ${keyspace.prefix}`;
      const settings = {r: keyspace.r, w: keyspace.w, ...keyspaceEntry(draft.tree, keyspace)};
      if (!keyspace.linearizable) this.former.set(id, settings);
      if (name === "kind") draft.setKind(keyspace, value, this.former.get(id) ?? settings);
      else draft.setQuorum(keyspace, name, value);
    });
  }

  /** @param {Set<number> | undefined} side */
  chooseSide(side) {
    this.side = side;
    this.page.draw();
    (side ? allOf("#nodes button")[0] : byId("split")).focus({preventScroll: true});
  }

  /** @param {number} host */
  choose(host) {
    if (!this.side) this.node = host;
    else if (!this.side.delete(host)) this.side.add(host);
    this.page.draw();
    // On a phone, the actions lie below the ring.
    allOf("#commands, #lock-commands, #splitting")
      .find(one => one.offsetParent)
      ?.scrollIntoView({block: "nearest"});
  }

  /**
   * Sets up what changes only with the run or the key.
   * @param {Played} played
   * @param {number} key
   */
  load({run, plan, tree, data}, key) {
    this.node = Math.min(this.node, data.nodes - 1);
    for (const id of ["nodes", "seats"]) {
      if (byId(id).textContent === run.nodes.map(host => run.name(host)).join("")) continue;
      const buttons = run.nodes.map(host => button(run.name(host), () => this.choose(host)));
      buttons.forEach((one, host) => one.style.setProperty("--node", nodeColour(host)));
      for (const one of id === "seats" ? buttons : []) one.tabIndex = -1;
      byId(id).replaceChildren(...buttons);
    }
    const names = {[key]: data.keys[key] ?? "k0"};
    for (const {prefix, firstKey, keys, database} of plan.groups)
      for (let i = 0; i < Math.min(keys, KEYS_OFFERED); i++)
        names[firstKey + i] = prefix + i + (database ? `@${database}` : "");
    offer("key", Object.entries(names), key);
    const group = tree.clients?.[plan.groups.findIndex(one => groupHasKey(one, key))];
    byId("lock-commands").hidden = group?.application !== "lock";
    byId("commands").hidden = group?.application === "lock";
    for (const box of allOf("[data-demand]"))
      box.checked = tree.expect?.[box.dataset.demand ?? ""] === "checked";
    this.loadKeyspace(tree, Math.min(8, tree.cluster?.founders ?? data.nodes));
  }

  /** @param {Yaml} tree @param {number} replicasMax */
  loadKeyspace(tree, replicasMax) {
    const keyspace = this.keyspace();
    if (!keyspace) return;
    const upTo = (/** @type {number} */ length) => Array.from({length}, (_, i) => [i + 1]);
    const kinds = Object.keys(KEYSPACE_KINDS).map(kind => [kind]);
    offer("kind", kinds, kindOfKeyspace(tree, keyspace));
    offer("n", upTo(Math.max(replicasMax, keyspace.n)), keyspace.n);
    offer("r", upTo(keyspace.n), keyspace.r);
    offer("w", upTo(keyspace.n), keyspace.w);
    for (const one of allOf("#r, #w, .causal")) one.disabled = keyspace.linearizable > 0;
  }

  /** @param {Run} run @param {number} at @param {number} key */
  show(run, at, key) {
    const {state} = run.truth(this.node, at),
      place = run.place(key, at);
    const focused = document.activeElement;
    const role = place && roleOf(place, this.node);
    const rank = place?.replicas[0] === this.node ? "the key's first" : "a";
    const isOutside = place && !place.ring.members.includes(this.node);
    const standing = isOutside ? "not a member" : role && `${rank} ${role}`;
    update("chosen", `${run.name(this.node)} is ${state}`, standing && `, and ${standing}`);
    update("skew", clockNote(run, this.node, at));
    update("through", run.name(this.node));
    showFirst(...(state === "down" ? ["restart", "reboot"] : ["reboot", "restart"]));
    showFirst(...(state === "paused" ? ["resume", "freeze"] : ["freeze", "resume"]));
    control("kill").disabled = control("freeze").disabled = state === "down";
    control("heal").disabled = run.nodes.every(host => !run.truth(host, at).blocked.length);
    control("split").disabled = control("isolate").disabled = run.nodes.length < 2;
    control("split-apply").disabled = [0, run.nodes.length].includes(this.side?.size ?? 0);
    if (focused?.matches("#desk :disabled"))
      allOf("#desk button:enabled:not([hidden])")
        .find(one => one.parentNode === focused.parentNode)
        ?.focus({preventScroll: true});
    byId("splitting").hidden = !this.side;
    byId("actions").hidden = !!this.side;
    for (const id of ["nodes", "seats"])
      allOf(`#${id} button`).forEach((one, host) =>
        one.setAttribute("aria-pressed", `${this.side?.has(host) ?? host === this.node}`),
      );
    placeSeats();
  }
}

/** @param {Run} run @param {number} host @param {number} now */
function clockNote(run, host, now) {
  let seconds = 0;
  for (const [at, , kind, , , , , text] of run.data.facts) {
    const step = kind === FACT.fault && at <= now && text.match(/clock of (.*) by (-?\d+) ms$/);
    if (step && step[1].split(" ").includes(run.name(host))) seconds += +step[2] / 1000;
  }
  const size =
    seconds % 3600 ? `${countText(Math.abs(seconds))} s` : `${Math.abs(seconds) / 3600} h`;
  return seconds !== 0 && `Its clock has been set ${size} ${seconds > 0 ? "ahead" : "back"}.`;
}

function placeSeats() {
  const frame = byId("seats").getBoundingClientRect();
  const discs = new Map(
    allOf(".seat").map(seat => [
      Number(seat.dataset.host),
      seat.querySelector("circle[fill]")?.getBoundingClientRect(),
    ]),
  );
  allOf("#seats button").forEach((one, host) => {
    const disc = discs.get(host);
    one.hidden = !disc;
    if (disc)
      styled(one, {
        left: `${disc.x + disc.width / 2 - frame.x}px`,
        top: `${disc.y + disc.height / 2 - frame.y}px`,
        width: `${1.75 * disc.width}px`,
        height: `${1.75 * disc.width}px`,
      });
  });
}
