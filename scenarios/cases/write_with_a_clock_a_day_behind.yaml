# Drawn by scenarios/anything.yaml, seed 956. The replicas refuse a write from a node whose clock
# is 25 hours behind. That it is in doubt breaks no promise.
name: write_with_a_clock_a_day_behind
duration: 5600ms
converge_within: 180s
cluster:
  nodes: 4
  founders: 3
  keyspace:
    sloppy: true
    strict: true
    siblings: error
    atomicity: refuse
    n: 3
    r: 2
    w: 2
  keyspaces:
  - name: registers
    prefix: "r:"
    sloppy: false
    strict: true
    n: 3
    r: 2
    w: 2
    dw: 2
  node_settings:
  - {nodes: all, datacentre: west}
  - {nodes: n1, datacentre: east}
  - {nodes: all, old_version: 6}
  partitions: 64
  scan: cluster
  placement: balanced
  request_timeout: 584ms
  hedge_after: 0
  gossip_interval: 278ms
  suspect_after: 760ms
  dead_after: 1379ms
  reconnect_after: 407ms
  handoff_interval: 383ms
  anti_entropy_interval: 3412ms
  restart_after_halt: 2193ms
  read_repair: true
  store:
    sync: interval
    sync_interval: 450ms
    cache: 128KiB
    table: 32KiB
    log_segment: 1MiB
    log_spares: 1
  limits: {}
  clock: {offset: -3302ms, drift_per_million: 131}
network:
  connection_timeout: 793ms
  link:
    latency: 100us..500us
    stall: {low: 1ms, high: 1699ms}
disk:
  sector: 64
  after_sync_error: forgets
clients:
- count: 2
  node: any
  failover: true
  retries: 4
  rate: 94
  start: 1502ms
  key_prefix: k
  keys: 5
  distribution: zipf
  value_size: 16..64
  mix:
    get: 3
    read: 3
    put: 4
    delete: 0
    set: 2
    remove: 1
    merge: 2
  context: none
- count: 4
  node: any
  rate: 14
  timeout: 305ms
  key_prefix: "r:"
  keys: 9
  distribution: zipf
  mix: {get: 4, set: 2, remove: 1}
- name: flow
  count: 3
  failover: true
  distribution: fresh
  key_prefix: f
  keys: 104
  value_size: 16
  think_time: {low: 784ms}
  after_changes: 4ms
  mix: {set: 4, get: 1}
faults:
- at: 1881ms
  kind: keyspaces
  cluster:
    keyspaces:
    - name: other
      prefix: "other:"
      n: 5
      r: 1
      w: 1
- at: 2610ms
  kind: reweigh
  nodes: random
- at: 2115ms
  kind: relink
  nodes: random
- at: 3539ms
  kind: cut
  from: random
  to: all
- at: 1681ms
  for: 180ms
  kind: disk
  nodes: random
  disk: {write_latency: {low: 1ms, high: 200ms}, sync_latency: {low: 1ms, high: 900ms}}
- {at: 3500ms, kind: clock_step, nodes: "pick:1", by: -25h}
- {at: 3500ms, for: 100ms, kind: disk_wipe, nodes: "pick:1"}
- {at: 3400ms, for: 1634ms, kind: partition, groups: ["pick:1 pick:2 clients", rest]}
- {at: 933ms, kind: checkpoint, nodes: all}
- {at: 1518ms, kind: checkpoint, nodes: "random:2"}
- {at: 1506ms, kind: backup, nodes: random}
- {at: 2906ms, kind: backup, nodes: random}
- at: 1796ms
  kind: audit
  operation: set
- {at: 3226ms, kind: audit}
- {at: 3809ms, kind: audit}
- {at: 100ms..3s, for: 36ms, kind: crash, nodes: all}
- {at: 100ms..3s, for: 23ms, kind: crash, nodes: all}
- {at: 100ms..3s, for: 16ms, kind: crash, nodes: all}
- {at: 100ms..3s, for: 41ms, kind: crash, nodes: all}
- {at: 100ms..3s, for: 40ms, kind: crash, nodes: all}
- {at: 100ms..3s, for: 35ms, kind: crash, nodes: all}
- {at: 100ms..3s, for: 14ms, kind: crash, nodes: all}
- {at: 100ms..3s, for: 41ms, kind: crash, nodes: all}
- {at: 100ms..3s, for: 35ms, kind: crash, nodes: all}
expect:
  activity: measured
seed_offset: 955
