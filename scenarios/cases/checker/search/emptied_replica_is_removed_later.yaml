# One node loses its disk and the other its manifest, so nobody remembers that the first had data.
# No report of the loss can be demanded, although the emptied node is no replica at the end.
# The nodes run release 0.9, which founds a cluster on empty disks.
# proof: harness/judge/truth/truth_copies.c
# - truth_passes_for_new(history, aware, first)
# + false
name: emptied_replica_is_removed_later
duration: 1004ms
converge_within: 4m
seed_offset: 496170
cluster:
  nodes: 2
  keyspace:
    n: 2
    r: 2
    w: 2
    dw: 0
    pr: 0
    pw: 0
    sloppy: false
    strict: false
    atomicity: best_effort
  partitions: 4
  vnodes: 16
  request_timeout: 1s
  gossip_interval: 230ms
  suspect_after: 1050ms
  dead_after: 1s
  hedge_after: 105ms
  handoff_interval: 1s
  anti_entropy_interval: 950ms
  read_repair: true
  restart_after_halt: 650ms
  store:
    sync: interval
    sync_interval: 3050ms
    log_segment: 64KiB
    memtable: 8KiB
    table: 32KiB
    cache: 16KiB
  node_settings:
    - {nodes: all, old_program: true}
    - {nodes: n2, clock: {offset: 10m}}
  reconnect_after: 70ms
  auto_commit_after: 650ms
network: {connection_timeout: 4350ms, link: {latency: {low: 300us}}}
disk:
  unsynced: lost
  after_sync_error: forgets
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 1ms}
clients:
  - {name: side, count: 1, key_prefix: side}
operations:
  - {at: 500ms, client: side1, set: side86}
faults:
  - {at: 800ms, kind: disk_wipe, nodes: n1, for: 204ms}
  - {at: 800ms, kind: leave, nodes: n1}
  - {at: 800ms, kind: bad_sector, nodes: n2, files: manifest}
  - {at: 900ms, kind: disk_snapshot, nodes: n2, for: 100ms}
expect:
  sample_every: 465ms
  progress_suffices: true
  activity: off
  marks: [self_removed, actor_drawn_after_drop, drain_begun]
reaches:
  - {figure: writes, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
  - {figure: disk_errors, at_least: 1}
