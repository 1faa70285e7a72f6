# The cluster has shrunk to n1. Then n4 joins and gets no partition, while the only partition waits
# for n5. So a write still has one copy, which a power loss may take.
name: one_copy_while_a_lone_node_grows
duration: 24267085795ns
converge_within: 258s
seed_offset: 453386
cluster:
  clock_bound: 0
  nodes: 5
  keyspace:
    n: 2
    r: 1
    w: 2
    dw: 0
    pr: 0
    pw: 0
    sloppy: true
    strict: false
    atomicity: best_effort
  partitions: 1
  vnodes: 1
  request_timeout: 250ms
  gossip_interval: 380ms
  suspect_after: 1100ms
  dead_after: 3950ms
  reconnect_after: 90ms
  hedge_after: 0
  handoff_interval: 1300ms
  anti_entropy_interval: 1050ms
  read_repair: false
  dbsize: cluster
  restart_after_halt: 305ms
  store:
    sync: interval
    sync_interval: 1850ms
    log_segment: 64KiB
    memtable: 4KiB
    table: 16KiB
    block: 256
    cache: 0
  limits: {inline_value: 64}
  auto_commit_after: 3850ms
  founders: 2
network: {connection_timeout: 10500ms, link: {latency: {low: 13500us}}}
disk:
  unsynced: lost
  after_sync_error: forgets
  read_latency: {low: 720us}
  write_latency: {low: 50us}
  sync_latency: {low: 1ms}
clients:
  - {name: a, count: 3, timeout: 195ms, key_prefix: "vn:", keys: 12, context: last}
  - {name: b, count: 2, key_prefix: "vn:", keys: 12, context: fresh}
operations:
  - {at: 2905808579ns, client: a1, node: n1, remove: "vn:9"}
  - {at: 2974361850ns, client: a3, node: n2, incr: "vn:9", by: 26}
  - {at: 5139286839ns, client: a1, node: n1, get: "vn:9"}
  - {at: 14684990159ns, client: a1, node: n1, get: "vn:9"}
  - {at: 21677217525ns, client: a1, node: n1, multi: "vn:9"}
faults:
  - {at: 7953188671ns, kind: slow, nodes: n1, for: 1315100us, step_cost: {low: 9500us}}
  - {at: 8863188671ns, kind: leave, nodes: "n1 n2"}
  - {at: 10803338671ns, kind: pause, nodes: marked, for: 170ms, when: {mark: sender_has_newer_map}}
  - {at: 10858338671ns, kind: arrive, nodes: n4}
  - at: 11068338671ns
    kind: link
    from: "n1 n2 n3 n4 n5"
    to: "n1 n2 n3 n4 n5"
    for: 105ms
    link: {loss: 1/16}
  - {at: 11548338671ns, kind: arrive, nodes: n5}
  - {at: 13508538671ns, kind: crash, nodes: "n1 n2 n3 n4 n5", for: 50ms, how: power}
  - at: 18674785393ns
    kind: link
    from: "n1 n2 n3 n4 n5"
    to: "n1 n2 n3 n4 n5"
    for: 1700ms
    one_way: true
    link: {loss: 1/16}
  - {at: 21077085795ns, kind: crash, nodes: "n1 n2 n3 n4 n5", for: 185ms, how: power}
  - {at: 21772085795ns, kind: crash, nodes: "n1 n2 n3 n4 n5", for: 180ms, how: power}
  - {at: 22267085795ns, kind: audit}
expect: {activity: off, marks: [local_read_waits, write_forwarded, session_repaired]}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
