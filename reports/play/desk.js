// The controls that act on the cluster. The views are drawn anew in each frame, so all that can be
// clicked or focused lies outside them, even the buttons over the ring's nodes.

const KEYS_OFFERED = 1000,
  REPLICAS_OFFERED = 8;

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

/** @param {number} first @param {number} last */
function numbers(first, last) {
  return Array.from({length: last - first + 1}, (_, i) => [first + i]);
}

/**
 * One choice of N, or one for each data centre. They stay in place, and so keep the focus.
 * @param {Keyspace} keyspace
 * @param {string[]} centres Of each founder
 */
function offerReplicas(keyspace, centres) {
  const names = keyspace.centres ? [...new Set(centres.filter(Boolean))] : [""];
  const idOf = (/** @type {number} */ i) => (keyspace.centres ? `n-${i}` : "n");
  const shown = allOf("#replicas select").map(one => one.dataset.centre);
  if (JSON.stringify(shown) !== JSON.stringify(names))
    byId("replicas").replaceChildren(
      ...names.map((centre, i) => {
        const select = Object.assign(html("select"), {id: idOf(i)});
        select.dataset.centre = centre;
        return html("label", centre ? `N in ${centre} ` : "N ", select);
      }),
    );
  names.forEach((centre, i) => {
    const count = keyspace.centres ? (keyspace.centres[centre] ?? 0) : keyspace.n;
    const most = Math.min(
      REPLICAS_OFFERED,
      centres.filter(one => !centre || one === centre).length,
    );
    offer(idOf(i), numbers(count < keyspace.n ? 0 : 1, Math.max(most, count)), count);
  });
}

/** @param {Plan} plan @param {number} key */
function keyName({groups}, key) {
  const {
    prefix = "k",
    firstKey = 0,
    database = 0,
  } = groups.find(one => groupHasKey(one, key)) ?? {};
  return prefix + (key - firstKey) + (database ? `@${database}` : "");
}

/** @param {Plan} plan @param {string} name */
function keyNamed(plan, name) {
  return plan.groups
    .map(group => ({group, key: group.firstKey + parseInt(name.slice(group.prefix.length))}))
    .find(({group, key}) => groupHasKey(group, key) && keyName(plan, key) === name)?.key;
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
    byId("settings").onchange = ({target}) => this.configure(/** @type {HTMLElement} */ (target));
    byId("key").onchange = () => this.chooseKey(control("key").value);
    for (const box of allOf("[data-demand]"))
      box.onchange = () => {
        const {checked, dataset} = box;
        page.rewrite(draft => draft.demand(dataset.demand ?? "", checked));
      };
    byId("grow").onclick = () => {
      const {node} = this;
      page.act(draft => draft.addNode(node), 500e3);
    };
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

  /** @param {string} choice A key's number, or "other" */
  chooseKey(choice) {
    const {page} = this;
    if (choice !== "other") return page.chooseKey(+choice);
    const name = prompt("Which key?")?.trim(),
      key = keyNamed(page.played.plan, name ?? "");
    page.enqueue(async () => {
      if (name && key === undefined)
        throw new Error(`No client of this scenario uses the key “${clipped(name, 40)}”.`);
    });
    if (key !== undefined) page.chooseKey(key);
  }

  /** @param {HTMLElement} select */
  configure({id: name, dataset: {centre = ""}}) {
    const {value} = control(name);
    this.page.rewrite(draft => {
      const keyspace = this.keyspace();
      if (!keyspace) return;
      const id = `${draft.tree.name} ${keyspace.database} ${keyspace.prefix}`;
      const settings = {...keyspaceEntry(draft.tree, keyspace), ...quorumsOf(draft.tree, keyspace)};
      if (!keyspace.linearizable) this.former.set(id, settings);
      if (name === "kind") draft.setKind(keyspace, value, this.former.get(id) ?? settings);
      else if (name === "r" || name === "w") draft.setQuorum(keyspace, name, value);
      else draft.setReplicas(keyspace, centre, +value);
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
  load({run, plan, tree, data, harms}, key) {
    this.node = Math.min(this.node, data.nodes - 1);
    for (const id of ["nodes", "seats"]) {
      if (byId(id).textContent === run.nodes.map(host => run.name(host)).join("")) continue;
      const buttons = run.nodes.map(host => button(run.name(host), () => this.choose(host)));
      buttons.forEach((one, host) => one.style.setProperty("--node", nodeColour(host)));
      for (const one of id === "seats" ? buttons : []) one.tabIndex = -1;
      byId(id).replaceChildren(...buttons);
    }
    const keys = new Set([key, ...harms.map(harm => harm.key).slice(0, KEYS_OFFERED)]);
    for (const {firstKey, keys: count} of plan.groups)
      for (let i = 0; i < Math.min(count, KEYS_OFFERED); i++) keys.add(firstKey + i);
    const names = [...keys].sort((a, b) => a - b).map(one => [one, keyName(plan, one)]);
    const hasMore = plan.groups.some(group => group.keys > KEYS_OFFERED);
    offer("key", hasMore ? [["other", "another …"], ...names] : names, key);
    const group = tree.clients?.[plan.groups.findIndex(one => groupHasKey(one, key))];
    byId("lock-commands").hidden = group?.application !== "lock";
    byId("commands").hidden = group?.application === "lock";
    for (const box of allOf("[data-demand]"))
      box.checked = tree.expect?.[box.dataset.demand ?? ""] === "checked";
    this.loadKeyspace(tree, plan.centres.slice(0, tree.cluster?.founders));
  }

  /** @param {Yaml} tree @param {string[]} centres Of each founder */
  loadKeyspace(tree, centres) {
    const keyspace = this.keyspace();
    if (!keyspace) return;
    const kinds = Object.keys(KEYSPACE_KINDS).map(kind => [kind]);
    offer("kind", kinds, kindOfKeyspace(tree, keyspace));
    offerReplicas(keyspace, centres);
    const words = [...(keyspace.centres ? ["local", "each"] : []), "all"].map(word => [word]);
    for (const [name, value] of Object.entries(quorumsOf(tree, keyspace)))
      offer(name, [...numbers(1, keyspace.n), ...words], value);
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
    const centre = this.page.played.plan.centres[this.node];
    const name = run.name(this.node) + (centre && ` in ${centre}`);
    update("chosen", `${name} is ${state}`, standing && `, and ${standing}`);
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

/**
 * How far faults have set a node's clock ahead by then, in seconds.
 * @param {Run} run
 * @param {number} host
 * @param {number} now
 */
function clockOffset(run, host, now) {
  let seconds = 0;
  for (const [at, , kind, , , , , text] of run.data.facts) {
    const step = kind === FACT.fault && at <= now && text.match(/clock of (.*) by (-?\d+) ms$/);
    if (step && step[1].split(" ").includes(run.name(host))) seconds += +step[2] / 1000;
  }
  return seconds;
}

/** @param {Run} run @param {number} host @param {number} now */
function clockNote(run, host, now) {
  const seconds = clockOffset(run, host, now);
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
