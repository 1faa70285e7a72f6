# One of two replicas is given up, and then the other loses its disk. No copy is left, so the loss
# must be reported.
# proof: engine/node/replica/loss/incomplete.c
# - bits_count(lacking) < min_u32(bits_count(counted),
# + bits_count(kept & ~places) < min_u32(bits_count(replicas),
name: lost_member_counts_as_intact
duration: 632ms
converge_within: 180s
cluster:
  nodes: 3
  keyspace: {sloppy: true, strict: false, atomicity: best_effort, n: 3, r: 3, w: 2, pw: 1, dw: 0}
  keyspaces:
    - {name: agreed, prefix: "c:", linearizable: true, n: 3, atomicity: best_effort}
  node_settings:
    - {nodes: all, datacentre: west}
    - {nodes: "random:2", host: h1, datacentre: west, rack: r1}
  databases: 16
  partitions: 64
  vnodes: 17
  placement: balanced
  request_timeout: 507ms
  hedge_after: 0
  gossip_interval: 222ms
  suspect_after: 427ms
  dead_after: 2607ms
  reconnect_after: 372ms
  handoff_interval: 1958ms
  anti_entropy_interval: 1299ms
  scrub_interval: 1131ms
  auto_commit_after: 1061ms
  read_repair: true
  ask_all: true
  store:
    sync: always
    sync_interval: 499ms
    memtable: 8KiB
    block: 512
    table: 8KiB
    log_segment: 16KiB
    log_spares: 2
    compaction_rate: 1MiB
    compression: lz4
  limits: {hints: 64KiB, pipeline: 7}
network:
  connection_timeout: 1370ms
  link:
    bandwidth: 256KiB
    stall: {low: 1ms, high: 1249ms}
    segment: 13295B
    loss: 1/20000
    latency: {low: 300us}
disk:
  after_sync_error: forgets
  read_latency: {low: 100us}
  sync_latency: {low: 1ms}
  unsynced: lost
  write_latency: {low: 50us}
clients:
  - {name: flow, count: 1, key_prefix: f}
operations:
  - {at: 0, client: flow1, set: f20}
faults:
  - {at: 590ms, kind: lose, nodes: n2}
  - {at: 630ms, kind: disk_wipe, nodes: n3, for: 10ms}
expect:
  activity: off
  longest_step: 5ms
  marks: [self_removed, drain_begun, value_table_installed]
reaches:
  - {figure: writes, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
