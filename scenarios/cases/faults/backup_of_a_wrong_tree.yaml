# n2 has lost a key that its Merkle tree still claims. Its checkpoint must not count as proof that
# the key was deleted.
# proof: harness/faults/backup_copy.c
# - leaf_is_wrong(judging, opened, &entry)
# + false
name: backup_of_a_wrong_tree
duration: 5310ms
converge_within: 327s
seed_offset: 271034
cluster:
  nodes: 2
  keyspace: {n: 2, r: 1, w: 2, dw: 2, pr: 0, pw: 0, sloppy: false, strict: true}
  partitions: 2
  vnodes: 4
  request_timeout: 1s
  gossip_interval: 335ms
  suspect_after: 1050ms
  dead_after: 1700ms
  hedge_after: 150ms
  handoff_interval: 1900ms
  anti_entropy_interval: 2450ms
  read_repair: true
  restart_after_halt: 550ms
  store:
    sync: interval
    sync_interval: 310ms
    log_segment: 16KiB
    cache: 1KiB
    memtable: 4KiB
    table: 4KiB
    block: 32
  reconnect_after: 85ms
  limits: {inline_value: 64}
network: {connection_timeout: 8500ms, link: {latency: {low: 300us}}}
disk:
  sector: 4KiB
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 1ms}
clients:
  - {name: b, count: 1, key_prefix: "ia:"}
operations:
  - {at: 0, client: b1, set: "ia:2"}
  - {at: 0, client: b1, remove: "ia:0"}
faults:
  - {at: 1100ms, kind: wrong_tree, nodes: n2, for: 4210ms}
  - {at: 5280ms, kind: backup, nodes: n2}
expect:
  sample_every: 365ms
  progress_suffices: true
  activity: off
  marks: [gc_knowledge_raised, tree_mismatch]
