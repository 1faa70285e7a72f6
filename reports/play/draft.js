// Turns a click into a change of the scenario. The simulator reads and writes the YAML.

/** A run goes on for so long after an action, which is enough for gossip to declare a node dead. */
const AFTERMATH = 15e6;
const CLIENT_GROUPS_MAX = 16,
  CLIENTS_MAX = 128,
  GUESTS_MAX = 8;
/** How the names of the clients begin that the page adds to a scenario. */
const GUEST = "guest";
/** A client with one of these might not send just what the player has asked for. */
const HABITS = ["nodes", "stop", "preload", "request", "retries", "keys_per_get", "keys_per_set"];

/** @type {Record<string, Yaml>} */
const KEYSPACE_KINDS = {
  "sloppy quorum": {sloppy: true},
  "replicas only": {sloppy: false},
  strict: {strict: true},
  linearizable: {linearizable: true},
};

/** @param {Group} group @param {number} key */
function groupHasKey({firstKey, keys}, key) {
  return firstKey <= key && key < firstKey + keys;
}

/** @param {Plan} plan */
function hasRandomLoad({groups}) {
  return groups.some(group => group.draws);
}

/** @param {Yaml} tree @param {Keyspace} keyspace @returns {Yaml | undefined} */
function keyspaceEntry({cluster}, {prefix, database}) {
  const isMeant = (/** @type {Yaml} */ one) =>
    (one.prefix ?? "") === prefix && Number(one.database ?? -1) === database;
  return cluster?.keyspaces?.find(isMeant) ?? cluster?.keyspace;
}

/** @param {Yaml} tree @param {Keyspace} keyspace */
function kindOfKeyspace(tree, keyspace) {
  if (keyspace.linearizable) return "linearizable";
  if (keyspaceEntry(tree, keyspace)?.strict === "true") return "strict";
  return keyspace.sloppy ? "sloppy quorum" : "replicas only";
}

/**
 * R and W as they are in force, in the file's words: a number, `local`, `each` or `all`.
 * @param {Yaml} tree
 * @param {Keyspace} keyspace
 * @returns {Yaml}
 */
function quorumsOf(tree, keyspace) {
  const {r, w} = keyspace.linearizable ? {r: "", w: ""} : (keyspaceEntry(tree, keyspace) ?? {});
  return {r: r || keyspace.rPlace || `${keyspace.r}`, w: w || keyspace.wPlace || `${keyspace.w}`};
}

class Draft {
  /** @param {Answer} answer @param {number} at When the action happens */
  constructor(answer, at) {
    this.answer = answer;
    this.at = at;
    /** @type {Yaml} */
    this.tree = structuredClone(answer.tree);
    this.tree.cluster ??= {};
    /** @type {string[]} What has had to change beside what the player asked for */
    this.changes = [];
    // A chapter's bounds on metrics describe its own story, which the player is about to change.
    if (answer.data.scenario.startsWith("tour_") && this.tree.expect?.figures) {
      delete this.tree.expect.figures;
      this.changes.push("the chapter's bounds on metrics no longer apply");
    }
    this.hasRandomLoad = hasRandomLoad(answer.plan);
  }

  /**
   * Changes a setting that the player has not asked to change, and notes that.
   * @param {Yaml} entry
   * @param {string} key
   * @param {string | number | undefined} value
   * @param {string} [before] The value in force, if the entry may leave it out
   */
  alsoSet(entry, key, value, before = entry[key]) {
    const group = this.answer.plan.groups[this.tree.clients?.indexOf(entry)],
      name = group ? `${key} of the clients “${group.name}”` : key;
    if (`${value}` !== `${before}`)
      this.changes.push(
        `${name} is ${value ?? "the default"} instead of ${before ?? "the default"}`,
      );
    if (value === undefined) delete entry[key];
    else entry[key] = value;
  }

  /** @param {number} at */
  written(at) {
    return `${Math.max(0, Math.round(at - this.answer.plan.shift)) / 1e6}s`;
  }

  /** Each further second of a random load is costly, so such a run grows less. */
  extend() {
    const end = Math.ceil((this.at + AFTERMATH / (this.hasRandomLoad ? 5 : 1)) / 1e6) * 1e6;
    if (end <= this.answer.plan.duration) return;
    // A ramp ends with the run, so a longer run would change its past.
    for (const group of this.tree.clients ?? [])
      if (group.ramp_to && !group.stop)
        this.alsoSet(group, "stop", this.written(this.answer.plan.duration));
    this.tree.duration = this.written(end);
  }

  /** @param {Yaml} fault */
  addFault(fault) {
    (this.tree.faults ??= []).push({at: this.written(this.at), ...fault});
    this.extend();
  }

  /** @param {number} neighbour The new node joins its data centre. */
  addNode(neighbour) {
    const {cluster} = this.tree,
      {nodes, hosts} = this.answer.data;
    let number = nodes + 1;
    while (hosts.includes(`n${number}`)) number++;
    // Where each node has its own client, the new node gets one too.
    for (const group of this.hasRandomLoad ? [] : (this.tree.clients ?? []))
      if (+group.count === nodes) this.alsoSet(group, "count", nodes + 1);
    cluster.founders ??= nodes;
    cluster.nodes = nodes + 1;
    cluster.names?.push(`n${number}`);
    const datacentre = this.answer.plan.centres[neighbour];
    if (datacentre) (cluster.node_settings ??= []).push({nodes: `n${number}`, datacentre});
    this.addFault({kind: "join", nodes: `n${number}`});
  }

  /**
   * A client that does just what the player says, and that no split cuts off from this node. Nodes
   * take different clients where they can, so that those are rivals for a lock.
   * @param {number} key
   * @param {number} host
   */
  findClient(key, host) {
    const {groups, centres} = this.answer.plan;
    const clients = groups.flatMap((group, i) => {
      const isFree = !this.hasRandomLoad || group.name.startsWith(GUEST);
      const isLimited = group.start > this.at || HABITS.some(one => one in this.tree.clients[i]);
      if (!groupHasKey(group, key) || group.draws || !isFree || isLimited) return [];
      return group.centres.flatMap((centre, number) =>
        centre === centres[host] ? [group.name + (number + 1)] : [],
      );
    });
    return clients.length ? clients[this.rankInCentre(host) % clients.length] : undefined;
  }

  /** @param {number} host */
  rankInCentre(host) {
    const {centres} = this.answer.plan;
    return centres.slice(0, host).filter(one => one === centres[host]).length;
  }

  /**
   * Adds a group of clients in the data centre of this node.
   * @param {Group | undefined} model Has the keys.
   * @param {number} host
   * @returns {string} The client for this node
   */
  addGuests(model, host) {
    const {groups, centres} = this.answer.plan,
      room = CLIENTS_MAX - groups.flatMap(group => group.centres).length;
    if (groups.length >= CLIENT_GROUPS_MAX || room === 0)
      throw new Error("This scenario has no room for a client of yours. Remove some of its own.");
    const name = ["", ..."abcdefghijklmnop"]
      .map(letter => GUEST + letter)
      .filter(one => groups.every(group => group.name !== one))[0];
    const {application, ttl} = (model && this.tree.clients[groups.indexOf(model)]) ?? {};
    const hasPreload = this.tree.clients?.some((/** @type {Yaml} */ one) => one.preload);
    const isLock = application === "lock",
      count = isLock ? Math.min(GUESTS_MAX, room) : 1;
    (this.tree.clients ??= []).push({
      name,
      count,
      failover: false,
      key_prefix: model?.prefix ?? "k",
      keys: model?.keys ?? 1,
      ...(model?.database && {database: model.database}),
      ...(centres[host] && {datacentre: centres[host]}),
      ...(isLock && {application, ttl}),
      // A preload ends before the first group starts, so an earlier start would move all times.
      ...(hasPreload && {start: this.written(this.at)}),
    });
    return name + ((this.rankInCentre(host) % count) + 1);
  }

  /** @param {string} operation @param {number} key @param {number} host */
  addOperation(operation, key, host) {
    const {groups, times, shift} = this.answer.plan,
      node = this.answer.data.hosts[host];
    const owner = groups.find(group => groupHasKey(group, key));
    const {prefix = "k", firstKey = 0} = owner ?? {};
    if (this.at < shift)
      throw new Error("The keys are still being preloaded. Skip ahead, and send it then.");
    this.extend();
    // The first listed operation would otherwise turn the load off.
    for (const group of times.length ? [] : (this.tree.clients ?? [])) group.draws = true;
    const client = this.findClient(key, host) ?? this.addGuests(owner, host);
    const entry = {at: this.written(this.at), client, node, [operation]: prefix + (key - firstKey)};
    // A client works through its operations in the order of the list.
    const list = (this.tree.operations ??= []);
    const later = times.findIndex((at, i) => at > this.at && list[i].client === client);
    list.splice(later < 0 ? list.length : later, 0, entry);
  }

  /**
   * @param {Keyspace} keyspace
   * @param {string} kind
   * @param {Yaml} former Has the settings to return to from a linearizable keyspace.
   */
  setKind(keyspace, kind, former) {
    const before = quorumsOf(this.tree, keyspace),
      entry = this.entryOf(keyspace);
    for (const key of ["r", "w", "dw", "pr", "pw", "atomicity"]) {
      const value = +former[key] > keyspace.n ? keyspace.n : former[key];
      if (kind === "linearizable") this.alsoSet(entry, key, undefined);
      else if (keyspace.linearizable && key in former) this.alsoSet(entry, key, value, before[key]);
    }
    // A strict keyspace refuses quorums that miss each other, and unsynced writes.
    const [r, w] = [+(entry.r ?? before.r), +(entry.w ?? before.w)];
    if (kind === "strict" && (r + w <= keyspace.n || 2 * w <= keyspace.n))
      for (const key of ["r", "w"]) this.alsoSet(entry, key, Math.floor(keyspace.n / 2) + 1);
    if (kind === "strict") this.alsoSet(entry, "dw", undefined);
    for (const key of ["sloppy", "strict", "linearizable"]) delete entry[key];
    Object.assign(entry, KEYSPACE_KINDS[kind]);
  }

  /** @param {Keyspace} keyspace @returns {Yaml} */
  entryOf(keyspace) {
    return keyspaceEntry(this.tree, keyspace) ?? (this.tree.cluster.keyspace = {});
  }

  /** @param {Keyspace} keyspace @param {string} centre Empty: anywhere @param {number} count */
  setReplicas(keyspace, centre, count) {
    const before = quorumsOf(this.tree, keyspace),
      entry = this.entryOf(keyspace);
    const centres = Object.entries({...keyspace.centres, [centre]: count}).filter(([, n]) => n > 0);
    const total = centres.reduce((sum, [, n]) => sum + n, 0);
    entry.n = centre ? Object.fromEntries(centres) : count;
    // R and W would follow N if the file left them out, which only majorities must.
    for (const key of ["r", "w", "dw"]) {
      if (keyspace.linearizable) this.alsoSet(entry, key, undefined);
      else if (key in before) entry[key] = before[key];
    }
    for (const key of ["r", "w", "dw", "pr", "pw"])
      if (+entry[key] > total) this.alsoSet(entry, key, total);
  }

  /** @param {Keyspace} keyspace @param {string} name r or w @param {string} value */
  setQuorum(keyspace, name, value) {
    const entry = Object.assign(this.entryOf(keyspace), quorumsOf(this.tree, keyspace));
    entry[name] = value;
    if (+entry.dw > +entry.w || (+entry.dw && entry.strict === "true"))
      this.alsoSet(entry, "dw", +entry.w || "w");
  }

  /** @param {string} oracle @param {boolean} isDemanded */
  demand(oracle, isDemanded) {
    this.tree.expect = {...this.tree.expect, [oracle]: isDemanded ? "checked" : undefined};
  }
}
