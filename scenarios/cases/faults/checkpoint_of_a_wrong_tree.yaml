# The checkpoint of n2 has a Merkle tree that claims a lost key. It is damaged, so n2 is not
# restored from it.
# proof: harness/faults/archivist.c
# - injector->nodes[node].trees.key_count == 0 &&
name: checkpoint_of_a_wrong_tree
duration: 144ms
converge_within: 222600ms
seed_offset: 1514
cluster:
  nodes: 3
  node_settings:
    - {nodes: all, rack: r1}
    - {nodes: n2, rack: r2}
    - {nodes: "n1 n3", host: h1}
    - {nodes: n3, disk: {sync_latency: {low: 7100us}}}
  keyspace: {n: 3, r: 3, w: 2, dw: 0, pr: 0, pw: 0, sloppy: false, strict: false}
  partitions: 16
  vnodes: 1
  request_timeout: 200ms
  gossip_interval: 63ms
  suspect_after: 270ms
  dead_after: 430ms
  reconnect_after: 61ms
  hedge_after: 0
  handoff_interval: 380ms
  anti_entropy_interval: 710ms
  read_repair: false
  restart_after_halt: 160ms
  store: {sync: interval, sync_interval: 37ms, log_segment: 16KiB}
network: {connection_timeout: 1700ms, link: {latency: {low: 300us}}}
disk:
  unsynced: drawn
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 1ms}
clients:
  - {name: a, count: 1, key_prefix: "uz:", keys: 200}
operations:
  - {at: 100ms, client: a1, node: n3, set: "uz:170"}
faults:
  - {at: 113ms, kind: wrong_tree, nodes: n2, for: 28ms}
  - {at: 100ms, kind: checkpoint, nodes: "n2 n3"}
  - {at: 140ms, kind: restore, nodes: n2, for: 10ms}
expect: {activity: off, marks: [scrub_ended, session_repaired, tree_fetched_whole]}
