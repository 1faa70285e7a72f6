# A keyspace with one replica keeps n1's quarantine from ending. When n1 later loses a key of that
# partition, it must still verify the leaf before the key's absence counts.
# proof: engine/node/replica/scrub/scrub.c
# - return !recount_is_due(node, partition) &&
# + bool partition_is_damaged(const struct node *, uint32_t); return !partition_is_damaged(node,
# + partition) && !recount_is_due(node, partition) &&
name: wrong_tree_in_a_lasting_quarantine
seed_offset: 430961
duration: 5s
converge_within: 195s
cluster:
  nodes: 3
  # From version 12 on, no GC watermark rises in such a partition.
  node_settings: [{nodes: all, old_program: true}]
  keyspace: {n: 3, r: 3, w: 2, dw: 0, pr: 0, pw: 0, sloppy: true, strict: false, siblings: winner}
  keyspaces: [{name: single, prefix: "mh:1", n: 1, r: 1, w: 1, dw: 0}]
  partitions: 4
  vnodes: 4
  request_timeout: 200ms
  gossip_interval: 91ms
  suspect_after: 190ms
  dead_after: 690ms
  hedge_after: 81ms
  handoff_interval: 250ms
  anti_entropy_interval: 170ms
  read_repair: false
  restart_after_halt: 73ms
  store:
    sync: interval
    sync_interval: 790ms
    log_segment: 16KiB
    block: 256
    memtable: 2048
    table: 4KiB
    cache: 0
  limits: {row_cache: 100, repair_rate: 64MiB}
  reconnect_after: 13ms
  step_cost: 5us
  work_cost: {entry: 0, kibibyte: 0, socket: 0}
  flow_control: false
  forms_first: false
network: {connection_timeout: 1s, link: {latency: {low: 300us}}, host_bandwidth: 0}
disk:
  unsynced: drawn
  sector: 4KiB
  after_sync_error: forgets
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 1ms}
clients:
  - {name: a, count: 1, key_prefix: "mh:", keys: 200, context: last}
  - {name: b, count: 1, key_prefix: "mh:", keys: 200, context: fresh}
operations:
  - {at: 0, client: b1, node: n2, remove: "mh:7"}
  - {at: 40ms, client: b1, node: n2, set: "mh:98", size: 100}
  - {at: 291504us, client: a1, node: n2, get: "mh:98"}
  - {at: 1s, client: b1, node: n2, remove: "mh:7"}
  - {at: 4s, client: a1, node: n2, get: "mh:98"}
faults:
  - {at: 1us, kind: disk_snapshot, nodes: n1, for: 10ms}
  - {at: 300ms, kind: bit_rot, nodes: n1, files: table, bits: 4}
  - {at: 3s, kind: wrong_tree, nodes: n1, for: 1500ms}
expect: {progress_suffices: true, activity: off, marks: [damage_beyond_repair, tree_mismatch]}
