# The only copy of a write is wiped, and a backup rightly lacks it. The key is written again before
# the backup ends, which must not make the checker demand the lost write.
# proof: harness/judge/truth/truth_copies.c
# - {.span = {since, UINT64_MAX}}
# + {.span = {since | UINT64_MAX, UINT64_MAX}}
# unit test: truth_test
name: backup_between_loss_and_overwrite
duration: 1106800us
converge_within: 180s
cluster:
  nodes: 3
  founders: 2
  keyspace:
    sloppy: true
    strict: false
    siblings: error
    atomicity: best_effort
    n: 1
    r: 1
    w: 1
    dw: 0
  keyspaces:
    - {name: other, prefix: "other:", n: 3, r: 3, w: 2, sloppy: false, strict: false, dw: 0}
  node_settings:
    - {nodes: all, datacentre: west}
    - {nodes: "random:3", datacentre: east}
    - {nodes: "random:2", host: h1, datacentre: west, rack: r1}
  databases: 16
  partitions: 64
  vnodes: 44
  placement: balanced
  request_timeout: 372ms
  hedge_after: 0
  gossip_interval: 331ms
  suspect_after: 586ms
  dead_after: 2801ms
  reconnect_after: 470ms
  handoff_interval: 1962ms
  anti_entropy_interval: 3700ms
  auto_commit_after: 262ms
  fixed_limits: {compaction_piece: 1KiB, manifest: 2KiB, table_index: 64}
  restart_after_halt: 2118ms
  read_repair: true
  store:
    sync: interval
    sync_interval: 123ms
    cache: 256
    block: 512
    log_segment: 1MiB
    log_allocate: false
    log_spares: 0
    compression: lz4
    memtable: 256
  limits: {hints: 64KiB, inline_value: 64}
network: {connection_timeout: 2961ms, link: {stall: {low: 1ms, high: 691ms}, latency: {low: 300us}}}
disk:
  after_sync_error: shows
  sync_latency: {low: 44ms}
  read_latency: {low: 9600us}
  unsynced: lost
clients:
  - {name: client_b, count: 1, key_prefix: "r:"}
operations:
  - {at: 550ms, client: client_b1, set: "r:0"}
  - {at: 1100ms, client: client_b1, set: "r:0"}
faults:
  - {at: 585700us, kind: crash, nodes: "n2 n3 n1", for: 100us}
  - {at: 600ms, kind: disk_wipe, nodes: marked, for: 10ms, when: {mark: restarted}}
  - {at: 600ms, kind: backup, nodes: n2}
expect:
  activity: off
  longest_step: 5ms
  marks: [compaction_installed, compaction_installing, loss_reported]
reaches:
  - {figure: writes, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
seed_offset: 45
