# Old disks took a DEL from both owners, and its last copy was a hint that nobody delivers. The
# counter was called resurrected.
name: delete_of_counter_left_in_hint
duration: 60ms
converge_within: 1s
seed_offset: 198114
cluster:
  nodes: 3
  keyspace:
    n: 2
    r: 2
    w: 2
    dw: 0
    pr: 0
    pw: 0
    sloppy: true
    strict: false
    atomicity: best_effort
  keyspaces:
    - name: second
      prefix: "ha:1"
      n: 3
      r: 2
      w: 2
      dw: 0
      pr: 1
      pw: 2
      sloppy: false
      strict: false
      atomicity: best_effort
  partitions: 1
  vnodes: 16
  placement: balanced
  request_timeout: 200ms
  gossip_interval: 58ms
  suspect_after: 210ms
  dead_after: 960ms
  reconnect_after: 160ms
  hedge_after: 1100us
  handoff_interval: 0
  anti_entropy_interval: 360ms
  read_repair: true
  dbsize: cluster
  restart_after_halt: 200ms
  store:
    sync: always
    sync_interval: 22ms
    log_segment: 16KiB
    memtable: 8KiB
    table: 32KiB
    compaction_rate: 1MiB
  limits: {hints: 256}
  scan: cluster
network: {connection_timeout: 4900ms, link: {latency: {low: 300us}}}
disk:
  unsynced: lost
  sector: 64
  after_sync_error: forgets
  write_latency: {low: 50us}
  read_latency: {low: 100us}
  sync_latency: {low: 1ms}
clients:
  - {name: a, count: 1, key_prefix: "ha:"}
  - {name: b, count: 1, key_prefix: "ha:"}
operations:
  - {at: 10ms, client: a1, incr: "ha:0"}
  - {at: 40ms, client: b1, remove: "ha:0"}
faults:
  - {at: 20ms, kind: disk_snapshot, nodes: "n2 n3", for: 10ms}
  - {at: 50ms, kind: disk_rollback, nodes: "n2 n3", for: 10ms}
expect: {convergence: off, activity: off}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: hints_stored, at_least: 1}
  - {figure: restarts, at_least: 1}
