# n1 and n3 each found a counter under one key, at the same instant and with the same timestamp. One
# EXPIRE then updates both. They are two counters, and each keeps its own sums.
name: two_counters_founded_at_one_instant
duration: 12933881573ns
converge_within: 288s
seed_offset: 155083
cluster:
  nodes: 3
  keyspace: {n: 2, r: 1, w: 2, dw: 0, pr: 1, pw: 0, sloppy: false, strict: true}
  partitions: 4
  vnodes: 1
  request_timeout: 170ms
  gossip_interval: 400ms
  suspect_after: 360ms
  dead_after: 390ms
  reconnect_after: 550ms
  handoff_interval: 120ms
  anti_entropy_interval: 1800ms
  read_repair: true
  ask_all: true
  restart_after_halt: 130ms
  store: {sync: interval, sync_interval: 69ms, log_segment: 16KiB}
network: {connection_timeout: 18s, link: {latency: {low: 2500us}}}
disk:
  read_latency: {low: 1900us}
  unsynced: lost
  write_latency: {low: 50us}
  sync_latency: {low: 1ms}
clients:
  - {name: a, count: 6, key_prefix: "ag:", keys: 20, context: fresh}
  - {name: b, count: 6, key_prefix: "ag:", keys: 20, context: fresh}
operations:
  - {at: 320us, client: a3, node: n3, remove: "ag:2"}
  - {at: 510us, client: a4, node: n2, pttl: "ag:2"}
  - {at: 36857587ns, client: a4, node: n1, pttl: "ag:2"}
  - {at: 273600us, client: b4, node: n2, put: "ag:15", size: 100, ttl: 260000s}
  - {at: 613470us, client: a6, node: n2, read: "ag:11"}
  - {at: 614970us, client: a2, node: n2, incr: "ag:2", by: 272}
  - {at: 615220us, client: a3, node: n1, get: "ag:2"}
  - {at: 617010us, client: b4, node: n2, incr: "ag:14", by: 468}
  - {at: 623476us, client: a6, node: n1, reset: "ag:14", ttl: 2000000000s}
  - {at: 792016us, client: b4, node: n1, put: "ag:14"}
  - {at: 794975us, client: a2, node: n1, incr: "ag:2", by: 272}
  - {at: 795225us, client: a3, node: n2, get: "ag:2"}
  - {at: 803481us, client: a6, node: n3, reset: "ag:14", ttl: 2000000000s}
  - {at: 804980us, client: a2, node: n3, incr: "ag:2", by: 272}
  - {at: 820695us, client: a6, node: n2, reset: "ag:14", ttl: 2000000000s}
  - {at: 861100us, client: a4, node: n3, incr: "ag:2", by: 880}
  - {at: 871105us, client: a4, node: n2, incr: "ag:2", by: 880}
  - {at: 905100us, client: a2, node: n2, set: "ag:15", size: 100}
  - {at: 915105us, client: a2, node: n3, set: "ag:15", size: 100}
  - {at: 975230us, client: a3, node: n3, get: "ag:2"}
  - {at: 990246us, client: a3, node: n2, expire: "ag:2", ttl: 5501ms}
  - {at: 1000701us, client: a6, node: n3, put: "ag:15", size: 100}
  - {at: 1068496us, client: a3, node: n1, expire: "ag:15", ttl: 61s}
  - {at: 1071198692ns, client: a4, node: n2, expire: "ag:2", ttl: 209ms}
  - {at: 1091283955ns, client: a4, node: n3, get: "ag:11"}
  - {at: 1108571281ns, client: a6, node: n2, persist: "ag:14"}
  - {at: 1123659362ns, client: a6, node: n3, expire: "ag:15", ttl: 9401ms}
  - {at: 1141414734ns, client: a4, node: n3, delete: "ag:15"}
  - {at: 1194661573ns, client: a4, node: n1, read: "ag:15"}
  - {at: 1202016us, client: a6, node: n1, remove: "ag:2"}
  - {at: 1255131573ns, client: a4, node: n1, read: "ag:15"}
  - {at: 1262128496ns, client: a6, node: n2, read: "ag:15"}
  - {at: 1267531573ns, client: a2, node: n2, put: "ag:15", size: 100, ttl: 362ms}
  - {at: 1270141573ns, client: b4, node: n2, read: "ag:15"}
faults:
  - {at: 276ms, kind: pause, nodes: n3, for: 542100us}
  - {at: 615100us, kind: partition, for: 434300us, groups: [n2, "n1 n3"], one_way: true}
  - {at: 615880us, kind: partition, for: 440ms, groups: ["n1 n3", n2]}
expect: {activity: off}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
