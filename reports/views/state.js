// A run's data (harness/explain/page.c), and its state at any moment (harness/observe/state_log.h).
// The files of this folder become one script. Times are microseconds unless they say otherwise.

/**
 * @typedef {[actor: string, rank: number, clock: string, flags: number, write: number,
 *   value: string]} Sibling Of a numbered write, `value` is only the sum of its increments.
 * @typedef {{clock: string, record: number, count: number, siblings: Sibling[]}} Copy
 * @typedef {{prefix: string, database: number, n: number, r: number, w: number, sloppy: number,
 *   linearizable: number, keyClass: number, lists?: number[][],
 *   centres?: Record<string, number>, rPlace?: string, wPlace?: string}} Keyspace
 * @typedef {{begun: number, phase: string, roots: number, trees: number, leaves: number,
 *   keys: number, sent: number[], held: number[], found: number[]}} Session `begun`: nanoseconds
 * @typedef {{level: number, count: number, bytes: number,
 *   tables: [number: number, bytes: number][]}} Level
 * @typedef {{at: number, found: number, steps: number[][]}} Lookup `at`: nanoseconds
 * @typedef {{
 *   key: {slot: number, leaf: number, database: number},
 *   copy: Copy | null, hint: Copy | null, lookup: Lookup,
 *   tree: string, repair: Session, compared: Session,
 *   ring: {map: number, members: number[], keyspaces: Keyspace[]},
 *   member: {centre: string, vnodes: number, tokens: string},
 *   truth: {process: "up" | "down" | "paused", blocked: number[]},
 *   beliefs: {map: number, of: string}, heartbeats: number[],
 *   log: [last: number, written: number, synced: number, flushed: number, segments: number,
 *     entries: number, bytes: number, budget: number, frozen: number],
 *   tables: Level[]}} Values
 * @typedef {[at: number, until: number, kind: number, host: number, other: number, key: number,
 *   ids: number[], text: string, turn?: string, deed?: [kind?: number, hasFailed?: boolean],
 *   hasFailed?: boolean, fault?: number]} FactRow
 * @typedef {{scenario: string, seed: string, nodes: number, end: number, hosts: string[],
 *   keys: Record<number, string>, facts: FactRow[], figures: Record<string, number>,
 *   property: string, figure: string, key: number, followed: number[], spans: number[][],
 *   verdict: string, proves: string, service: Service, requests: number[][], within: number[],
 *   wrong: number, ids: number[], lost: number[], discarded: number, seen: Record<number, number[]>,
 *   writes: Record<number, [deletes: number, outcome: string, command?: string, hasValue?: number]>,
 *   opens: {at: number, isAsked: boolean, key: number, partition: number, node: number},
 *   state?: Record<string, [number, number, number, number, [number, number, any][]][]>}} RunData
 */
/** @template V @typedef {{from: number, until: number, value: V}} Sample */
/** @template V @typedef {{host: number, peer: number, since: number, samples: Sample<V>[]}} Track */

/** As enum fact_kind has them. */
const FACT = {read: 0, write: 1, holds: 2, hint: 3, message: 4, fault: 5, up: 6, note: 8};
/** As enum program_event_kind has it. */
const PROGRAM_OUTPUT = 2;

class Run {
  /** @param {RunData} data */
  constructor(data) {
    this.data = data;
    this.nodes = [...Array(data.nodes).keys()];
    this.writePrefix = "#";
    /** How much longer the ring shows answers and background messages, for play in real time. */
    this.afterglow = {answer: 0, message: 0};
    /** @type {Set<string> | undefined} The oracle's stale reads as "client@time", if known */
    this.staleReads = undefined;
    /** Set when a value was asked for that the page has left out. */
    this.hasGap = false;
    /** @type {Map<string, Track<any>[]>} */
    this.bySubject = new Map();
    for (const [kind, tracks] of Object.entries(data.state ?? {})) {
      for (const [subject, host, peer, since, rows] of tracks) {
        const samples = rows.map(([from, until, value], i) => ({
          from: from / 1000,
          until: (until || (rows[i + 1]?.[0] ?? Infinity)) / 1000,
          value,
        }));
        const list = this.bySubject.get(kind + subject) ?? [];
        list.push({host, peer, since: since / 1000, samples});
        this.bySubject.set(kind + subject, list);
      }
    }
    /** Those whose state the page has. */
    this.keys = (data.state?.key ?? []).map(track => track[0]);
    /** The disks that faults have emptied. */
    this.wipes = data.facts.flatMap(([at, , kind, , , , , text]) => {
      const names = kind === FACT.fault && text.match(/^(?:wipes the disk of|destroys) ([^,]*)/);
      return (names ? names[1].split(" ") : [])
        .map(name => ({at, host: data.hosts.indexOf(name)}))
        .filter(({host}) => host >= 0 && this.truth(host, at).state === "down");
    });
    // At the moment of a wipe, on which the page of a loss opens, the views show what it destroys.
    for (const {at, host} of this.wipes) this.endCopies(host, at + 0.5);
  }

  /**
   * The samples of a node that is down stay as they were, because only its next start reads the
   * disk.
   * @param {number} host
   * @param {number} at
   */
  endCopies(host, at) {
    for (const key of this.keys)
      for (const track of [...this.tracks("copy", key), ...this.tracks("hint", key)]) {
        const count = track.host === host ? countUpTo(track.samples, one => one.from, at) : 0,
          last = track.samples[count - 1];
        if (!last?.value || last.until <= at) continue;
        track.samples.splice(count, 0, {from: at, until: last.until, value: null});
        last.until = at;
      }
  }

  /** @template {keyof Values} K @param {K} kind @returns {Track<Values[K]>[]} */
  tracks(kind, subject = 0) {
    return this.bySubject.get(kind + subject) ?? [];
  }

  /**
   * The last one that has begun.
   * @template V
   * @param {Track<V>} track
   * @param {number} at
   */
  sample(track, at) {
    const count = countUpTo(track.samples, sample => sample.from, at);
    const found = count > 0 ? track.samples[count - 1] : undefined;
    this.hasGap ||= at >= (found?.until ?? track.since);
    return found;
  }

  /**
   * @template {keyof Values} K
   * @param {K} kind
   * @param {number} at
   * @returns {Values[K] | undefined}
   */
  value(kind, at, host = 0, subject = 0) {
    const track = this.tracks(kind, subject).find(one => one.host === host);
    return track && this.sample(track, at)?.value;
  }

  /** @param {number} host */
  name(host) {
    return this.data.hosts[host];
  }

  /** @param {number[]} hosts */
  names(hosts) {
    return listed([...hosts].sort((a, b) => a - b).map(host => this.name(host)));
  }

  /**
   * Where a key lives. Without one, only the ring of the default keyspace means something.
   * @param {number} key
   * @param {number} at
   */
  place(key, at) {
    const ring = this.value("ring", at) ?? this.tracks("ring")[0]?.samples[0]?.value;
    if (!ring) return undefined;
    const where = this.value("key", 0, 0, key);
    const keyspace =
      ring.keyspaces.find(
        one =>
          where &&
          this.data.keys[key].startsWith(one.prefix) &&
          [-1, where.database].includes(one.database),
      ) ?? ring.keyspaces[ring.keyspaces.length - 1];
    const rows = ring.keyspaces.find(one => one.keyClass === keyspace.keyClass)?.lists ?? [];
    const partition = where ? partitionOf(where.slot, rows.length) : -1;
    const owners = ownersOf(rows[partition] ?? [0, 0]);
    if (!keyspace.sloppy) owners.fallbacks = [];
    return {ring, keyspace, rows, partition, leaf: where?.leaf ?? -1, ...owners};
  }

  /** @param {number} key @param {number} at */
  hints(key, at) {
    return this.tracks("hint", key).flatMap(track => {
      const copy = this.sample(track, at)?.value;
      return copy ? [{keeper: track.host, replica: track.peer, copy}] : [];
    });
  }

  /**
   * A node is cut off if it cannot reach a majority.
   * @param {number} host
   * @param {number} at
   */
  truth(host, at) {
    const {process, blocked} = this.value("truth", at, host) ?? {process: "down", blocked: []};
    const isCutOff = process === "up" && 2 * blocked.length >= this.nodes.length;
    return {state: isCutOff ? "cut off" : process, blocked};
  }
}

/** @typedef {NonNullable<ReturnType<Run["place"]>>} Place */

/** @param {number} slot @param {number} partitions */
function partitionOf(slot, partitions) {
  return Math.floor((slot * partitions) / 16384);
}

/** @param {number[]} row Two sets of places in the preference list that follows them. */
function ownersOf([was, will, ...list]) {
  const among = (/** @type {number} */ set) => list.filter((_, place) => (set >> place) & 1);
  return {
    replicas: among(was | will),
    fallbacks: among(~(was | will)),
    present: among(was),
    joining: among(will & ~was),
    leaving: among(was & ~will),
  };
}

/** @template T @param {T[]} sorted @param {(item: T) => number} timeOf @param {number} at */
function countUpTo(sorted, timeOf, at) {
  let low = 0,
    high = sorted.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (timeOf(sorted[middle]) <= at) low = middle + 1;
    else high = middle;
  }
  return low;
}
