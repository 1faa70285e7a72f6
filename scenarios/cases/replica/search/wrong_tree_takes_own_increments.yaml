# n3 loses a counter unnoticed, and reads an older copy of its own increments from the others. It
# must verify its leaf and take a new actor before it adds to that copy.
# proof: engine/node/replica/merge_objects.c
# - has_own_share(node, merge->received, known)
# + false
name: wrong_tree_takes_own_increments
duration: 128ms
converge_within: 222s
seed_offset: 138903
spelling: scripts
cluster:
  nodes: 3
  keyspace:
    n: 3
    r: 3
    w: 2
    dw: 2
    pr: 0
    pw: 0
    sloppy: false
    strict: false
    atomicity: best_effort
  partitions: 4
  vnodes: 4
  request_timeout: 50ms
  gossip_interval: 97ms
  suspect_after: 210ms
  dead_after: 480ms
  handoff_interval: 700ms
  anti_entropy_interval: 270ms
  read_repair: false
  restart_after_halt: 360ms
  store: {sync: always, sync_interval: 360ms, log_segment: 16KiB, memtable: 2KiB, compression: none}
  limits: {row_cache: 5}
  reconnect_after: 13ms
  hedge_after: 99ms
  node_settings:
    - {nodes: n2, clock: {offset: -2s}}
  scrub_interval: 1500ms
  forms_first: false
network: {connection_timeout: 1700ms, link: {latency: {low: 4750us}}}
disk:
  unsynced: lost
  write_latency: {low: 800us}
  sync_latency: {low: 24us}
  read_latency: {low: 100us}
clients:
  - {name: a, count: 1, key_prefix: "bx:"}
  - {name: b, count: 1, key_prefix: "bx:"}
operations:
  - {at: 10ms, client: a1, incr: "bx:0"}
  - {at: 50ms, client: b1, node: n1, decr: "bx:0"}
  - {at: 95ms, client: a1, incr: "bx:0", by: 20}
  - {at: 100ms, client: b1, node: n1, incr: "bx:0"}
faults:
  - {at: 0s, for: 1us, kind: pause, nodes: a1} # so that clients do not wait for the cluster to form
  - {at: 115ms, kind: wrong_tree, nodes: n3, for: 10ms}
expect: {activity: off, marks: [tree_mismatch]}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: flushes, at_least: 1}
