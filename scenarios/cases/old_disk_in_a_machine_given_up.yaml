# The only replica is destroyed and given up. An old copy of its disk does not bring the write back,
# because nobody asks that node any more.
name: old_disk_in_a_machine_given_up
duration: 1871100us
converge_within: 202800ms
seed_offset: 597841
cluster:
  nodes: 3
  keyspace:
    n: 1
    r: 1
    w: 1
    dw: 0
    pr: 0
    pw: 0
    sloppy: false
    strict: true
    atomicity: best_effort
    siblings: error
  partitions: 2
  vnodes: 16
  placement: ring
  request_timeout: 200ms
  gossip_interval: 85ms
  suspect_after: 270ms
  dead_after: 530ms
  hedge_after: 0
  handoff_interval: 380ms
  anti_entropy_interval: 360ms
  read_repair: false
  scan: cluster
  dbsize: cluster
  restart_after_halt: 960ms
  store:
    sync: interval
    sync_interval: 150ms
    log_segment: 16KiB
    memtable: 8KiB
    compaction_rate: 1MiB
  node_settings:
    - {nodes: n2, clock: {offset: 190ms}}
network: {connection_timeout: 30s, link: {latency: {low: 300us}}}
disk:
  unsynced: lost
  write_latency: {low: 50us}
  read_latency: {low: 100us}
  sync_latency: {low: 1ms}
clients:
  - {name: a, count: 1, key_prefix: "nn:"}
operations:
  - {at: 10ms, client: a1, set: "nn:2"}
faults:
  - {at: 14ms, kind: disk_snapshot, nodes: n3, for: 10ms}
  - {at: 20ms, kind: lose, nodes: n3}
  - {at: 100ms, kind: disk_rollback, nodes: n3, for: 400ms}
expect: {activity: off}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
