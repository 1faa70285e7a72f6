# n1's trees claim keys that it has lost, and it cannot read those trees at its next start. Nothing
# shows the loss any more, so n1 must compare all partitions before an absence counts.
# proof: engine/node/repair/healing.c
# - meets || may_have_taken_trees(node, damage)
# + meets
name: wrong_tree_unreadable_at_a_start
seed_offset: 39
duration: 5s
converge_within: 195s
cluster:
  nodes: 3
  keyspace: {n: 3, r: 3, w: 2, dw: 0, pr: 0, pw: 0, sloppy: true, strict: false, siblings: winner}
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
  limits: {row_cache: 100}
  reconnect_after: 13ms
network: {connection_timeout: 1s, link: {latency: {low: 300us}}}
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
  - {at: 10ms, client: b1, node: n2, set: "mh:10", size: 200}
  - {at: 13ms, client: b1, node: n2, set: "mh:11", size: 200}
  - {at: 16ms, client: b1, node: n2, set: "mh:12", size: 200}
  - {at: 19ms, client: b1, node: n2, set: "mh:13", size: 200}
  - {at: 40ms, client: b1, node: n2, set: "mh:98", size: 100}
  - {at: 400ms, client: a1, node: n2, get: "mh:98"}
faults:
  - {at: 60ms, kind: disk_snapshot, nodes: n1, for: 10ms}
  - {at: 2s, kind: wrong_tree, nodes: n1, for: 2900ms}
  - {at: 2900ms, kind: crash, nodes: n1, for: 10ms}
  - {at: 3s, kind: bit_rot, nodes: n1, files: table, bits: 2}
  - {at: 3001ms, kind: stop, nodes: n1, for: 50ms}
expect: {progress_suffices: true, activity: off, marks: [damage_noticed, recount_corrects]}
