// Turns a click into a change of the scenario. The simulator reads and writes the YAML.

/** A run goes on for so long after an action, which is enough for gossip to declare a node dead. */
const AFTERMATH = 15e6;
const CLIENT_GROUPS_MAX = 16;
/** How the names of the clients begin that the page adds to a scenario. */
const GUEST = "guest";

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

class Draft {
  /** @param {Answer} answer @param {number} at When the action happens */
  constructor(answer, at) {
    this.answer = answer;
    this.at = at;
    /** @type {Yaml} */
    this.tree = structuredClone(answer.tree);
    this.tree.cluster ??= {};
    // A chapter's bounds on metrics describe its own story, which the player is about to change.
    if (answer.data.scenario.startsWith("tour_")) delete this.tree.expect?.figures;
    this.hasRandomLoad = answer.plan.times.length === 0 && answer.plan.groups.length > 0;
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
      if (group.ramp_to) group.stop ??= this.written(this.answer.plan.duration);
    this.tree.duration = this.written(end);
  }

  /** @param {Yaml} fault */
  addFault(fault) {
    (this.tree.faults ??= []).push({at: this.written(this.at), ...fault});
    this.extend();
  }

  addNode() {
    const {cluster} = this.tree,
      {nodes, hosts} = this.answer.data;
    let number = nodes + 1;
    while (hosts.includes(`n${number}`)) number++;
    // Where each node has its own client, the new node gets one too.
    for (const group of this.hasRandomLoad ? [] : (this.tree.clients ?? []))
      if (+group.count === nodes) group.count = nodes + 1;
    cluster.founders ??= nodes;
    cluster.nodes = nodes + 1;
    cluster.names?.push(`n${number}`);
    const centre = cluster.node_settings?.find((/** @type {Yaml} */ one) => one.datacentre);
    if (centre) cluster.node_settings.push({nodes: `n${number}`, datacentre: centre.datacentre});
    this.addFault({kind: "join", nodes: `n${number}`});
  }

  /** @param {Yaml} settings @returns {string} The group's name */
  addClients(settings) {
    const {groups} = this.answer.plan;
    if (groups.length >= CLIENT_GROUPS_MAX)
      throw new Error("This scenario has no room for another request of yours. Undo one first.");
    const name = ["", ..."abcdefghijklmnop"]
      .map(letter => GUEST + letter)
      .filter(one => groups.every(group => group.name !== one))[0];
    (this.tree.clients ??= []).push({name, count: 1, failover: false, ...settings});
    return name;
  }

  /** @param {string} operation @param {number} key @param {number} host */
  addOperation(operation, key, host) {
    const {groups, times} = this.answer.plan,
      node = this.answer.data.hosts[host];
    const owner = groups.find(group => groupHasKey(group, key));
    const {prefix = "k", database = 0, firstKey = 0, keys = 1} = owner ?? {};
    const sameKeys = {key_prefix: prefix, keys, ...(database ? {database} : {})};
    this.extend();
    if (this.hasRandomLoad) {
      if (key !== firstKey)
        throw new Error(`Beside a random load, your requests can only use the key ${prefix}0.`);
      if (this.at < this.answer.plan.shift)
        throw new Error("The keys are still being preloaded. Skip ahead, and send it then.");
      // A list of operations would turn the load off, so a client gets time for just one request.
      const time = {start: this.written(this.at), stop: this.written(this.at + 1500)};
      const request = {keys: 1, nodes: node, mix: {[operation]: 1}, think_time: "1ms"};
      this.addClients({...sameKeys, ...request, ...time});
      return;
    }
    const limits = ["nodes", "start", "stop", "preload", "distribution"];
    const free = groups.find(
      (group, i) => groupHasKey(group, key) && !limits.some(one => one in this.tree.clients[i]),
    );
    const client = free ? free.name + ((host % free.count) + 1) : this.addClients(sameKeys) + 1;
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
    const entry = keyspaceEntry(this.tree, keyspace) ?? (this.tree.cluster.keyspace = {});
    for (const key of ["r", "w", "dw", "pr", "pw", "atomicity"]) {
      if (kind === "linearizable") delete entry[key];
      else if (keyspace.linearizable && key in former)
        entry[key] = +former[key] > keyspace.n ? keyspace.n : former[key];
    }
    // A strict keyspace refuses quorums that miss each other, and unsynced writes.
    const [r, w] = [+(entry.r ?? keyspace.r), +(entry.w ?? keyspace.w)];
    if (kind === "strict" && (r + w <= keyspace.n || 2 * w <= keyspace.n))
      for (const key of ["r", "w"]) delete entry[key];
    if (kind === "strict") delete entry.dw;
    for (const key of ["sloppy", "strict", "linearizable"]) delete entry[key];
    Object.assign(entry, KEYSPACE_KINDS[kind]);
  }

  /** @param {Keyspace} keyspace @param {string} name n, r or w @param {string} value */
  setQuorum(keyspace, name, value) {
    const entry = keyspaceEntry(this.tree, keyspace) ?? (this.tree.cluster.keyspace = {});
    if (keyspace.linearizable) for (const key of ["r", "w", "dw"]) delete entry[key];
    else Object.assign(entry, {r: keyspace.r, w: keyspace.w, ...entry});
    entry[name] = value;
    for (const key of ["r", "w", "dw", "pr", "pw"])
      if (+entry[key] > +entry.n) entry[key] = entry.n;
    if (+entry.dw > +entry.w || (entry.dw && entry.strict === "true")) entry.dw = entry.w;
  }

  /** @param {string} oracle @param {boolean} isDemanded */
  demand(oracle, isDemanded) {
    this.tree.expect = {...this.tree.expect, [oracle]: isDemanded ? "checked" : undefined};
  }
}
