# As all_logs_lose_the_newest_map, but one member had not saved that map yet.
# proof: harness/judge/truth/truth_disks.c
# - >= version || disk->data_lost_at == 0)
# + >= version || disk->lost_map < version)
name: map_is_lost_before_all_have_it
duration: 6483ms
converge_within: 5m
seed_offset: 886052
cluster:
  nodes: 4
  node_settings:
    - {nodes: all, datacentre: west}
    - {nodes: "n1 n3", datacentre: east}
    - {nodes: n2, disk: {sync_latency: {low: 270ms}}}
    - {nodes: n1, old_program: true}
  keyspace:
    n: {east: 2, west: 1}
    r: 2
    w: 2
    dw: 0
    pr: 0
    pw: 0
    sloppy: true
    strict: true
    siblings: winner
  partitions: 1
  vnodes: 4
  request_timeout: 1s
  gossip_interval: 440ms
  suspect_after: 1050ms
  dead_after: 1750ms
  hedge_after: 0
  handoff_interval: 1050ms
  anti_entropy_interval: 2s
  read_repair: true
  restart_after_halt: 440ms
  store:
    sync: interval
    sync_interval: 170ms
    log_segment: 64KiB
    block: 128
    compression: none
    memtable: 2048
    cache: 2048
  clock: {offset: 5s, drift_per_million: 500}
  reconnect_after: 165ms
  auto_commit_after: 3550ms
  scrub_interval: 13500ms
network:
  datacentres:
    - {from: east, to: west, link: {latency: {low: 10ms, high: 210ms}}}
  connection_timeout: 5s
  link: {latency: {low: 105ms}}
disk:
  sync_latency: {low: 27ms}
  unsynced: drawn
  after_sync_error: forgets
  write_latency: {low: 1040ns}
  read_latency: {low: 100us}
faults:
  - {at: 3s, kind: leave, nodes: n4}
  - {at: 3790ms, kind: upgrade, nodes: "n1 n2 n3 n4", for: 1ms}
  - {at: 6480ms, kind: log_missing, nodes: "n1 n2 n3 n4", for: 10ms}
expect: {activity: off}
reaches:
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
