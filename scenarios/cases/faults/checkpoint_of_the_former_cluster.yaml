# After a restore of all nodes, n4 is restored from a checkpoint of the former identity, and is
# refused, as docs/backup.md says. It owns nothing, so all replicas agree without it. The cluster
# has converged only when the operator has emptied that disk, and n4 serves again.
# proof: harness/faults/injector_identity.c
# - injector->nodes[node].had_old_disk || is_removed
# + is_removed
name: checkpoint_of_the_former_cluster
seed_offset: 659830
duration: 2245200us
converge_within: 348s
cluster:
  checks_strict: false
  nodes: 6
  node_settings:
    - {nodes: all, rack: r1}
    - {nodes: n2, rack: r2}
    - {nodes: "n1 n3"}
  keyspace: {n: 2, r: 1, w: 2, dw: 0, pr: 0, pw: 1, sloppy: false, strict: true}
  partitions: 1
  vnodes: 16
  request_timeout: 290ms
  gossip_interval: 120ms
  suspect_after: 340ms
  dead_after: 490ms
  reconnect_after: 50ms
  hedge_after: 0
  handoff_interval: 130ms
  anti_entropy_interval: 2800ms
  read_repair: true
  restart_after_halt: 690ms
  store: {sync: interval, sync_interval: 1s, log_segment: 16KiB}
network: {connection_timeout: 1400ms}
disk: {after_sync_error: forgets}
clients:
  - {name: a, count: 6, key_prefix: "nb:", keys: 20, context: last}
  - {name: b, count: 6, timeout: 7900ms, key_prefix: "nb:", keys: 20, context: fresh}
operations:
  - {at: 136233418ns, client: b3, node: n4, put: "nb:9", size: 100}
  - {at: 136700us, client: a3, node: n5, put: "nb:0", size: 100}
  - {at: 160ms, client: b2, node: n6, put: "nb:0", size: 100}
  - {at: 1610720us, client: a5, node: n2, get: "nb:19"}
faults:
  - {at: 138820us, kind: partition, for: 322ms, groups: [n1, n4]}
  - {at: 270ms, kind: partition, for: 1312ms, groups: ["n1 n2 n4 n5 n6", n3]}
  - {at: 6800us, kind: checkpoint, nodes: "n1 n2 n3 n4 n5 n6"}
  - {at: 370600us, kind: restore, nodes: "n1 n2 n3 n4 n5 n6", for: 240us}
  - {at: 372ms, kind: disk_snapshot, nodes: n6, for: 450ms}
  - {at: 611ms, kind: checkpoint, nodes: n4}
  - {at: 901ms, kind: disk_rollback, nodes: n6, for: 110710us}
  - {at: 1614900us, kind: restore, nodes: n4, for: 630ms}
expect: {sample_every: 63ms, activity: off}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
