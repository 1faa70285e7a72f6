# Drawn by scenarios/anything.yaml, seed 895. A conditional write with r = all and w = local asks
# a next replica in its own data centre, which holds nothing yet. It must then ask the remaining
# replica in the other one.
name: update_asks_past_a_next_replica
duration: 3900ms
converge_within: 180s
cluster:
  nodes: 8
  keyspace:
    sloppy: true
    strict: false
    siblings: error
    n: {east: 2, west: 1}
    r: all
    w: local
    dw: 1
  keyspaces: []
  node_settings:
  - {nodes: all, datacentre: west}
  - {nodes: "random:3", datacentre: east}
  - {nodes: random, rack: r2}
  - {nodes: all, old_program: true}
  - {nodes: all, old_version: 7}
  partitions: 64
  vnodes: 58
  scan: cluster
  request_timeout: 702ms
  gossip_interval: 381ms
  suspect_after: 1690ms
  dead_after: 1056ms
  reconnect_after: 403ms
  handoff_interval: 1186ms
  anti_entropy_interval: 3179ms
  read_repair: false
  store:
    sync: interval
    sync_interval: 537ms
    memtable: 8KiB
    cache: 16KiB
    block: 512
    table: 8KiB
    log_segment: 64KiB
    log_allocate: false
    log_spares: 2
    compression: zstd
  limits: {}
network:
  connection_timeout: 4167ms
  link:
    latency: {low: 10us, high: 719us}
    stall: {low: 1ms, high: 713ms}
disk:
  sector: 4KiB
  read_latency: {low: 50us, high: 22ms}
  sync_latency: {low: 500us, high: 24ms}
  after_sync_error: forgets
clients:
- count: 4
  node: sticky
  failover: true
  retries: 5
  rate: 20
  datacentre: west
  start: 512ms
  timeout: 3427ms
  key_prefix: k
  keys: 81
  distribution: uniform
  mix:
    get: 1
    read: 3
    put: 1
    delete: 2
    set: 0
    remove: 1
    merge: 0
  context: fresh
- count: 3
  nodes: "pick:1"
  node: sticky
  failover: false
  retries: 2
  rate: 24
  start: 1269ms
  key_prefix: k
  keys: 1
  distribution: uniform
  value_size: 16..4KiB
  mix:
    get: 0
    read: 3
    put: 3
    delete: 0
    set: 4
    remove: 1
    merge: 1
  context: last
- count: 3
  nodes: "pick:1"
  node: any
  failover: true
  rate: 40
  start: 1179ms
  timeout: 2264ms
  key_prefix: "other:"
  keys: 109
  distribution: sequential
  mix:
    get: 1
    read: 3
    put: 2
    delete: 0
    set: 2
    remove: 2
    merge: 1
  context: fresh
- count: 3
  node: any
  rate: 25
  key_prefix: "r:"
  keys: 1
  distribution: zipf
  mix: {get: 3, set: 3, remove: 1}
- name: flow
  count: 6
  failover: false
  distribution: fresh
  key_prefix: f
  keys: 88
  value_size: 16
  think_time: {low: 963ms}
  after_changes: 35ms
  mix: {put: 4, delete: 1, read: 1}
faults:
- at: 1013ms
  kind: leave
  nodes: random
- at: 635ms
  for: 221ms
  kind: partition
  shape: ring_of_majorities
- at: 1358ms
  for: 357ms
  kind: disk
  nodes: random
  disk: {write_latency: {low: 1ms, high: 200ms}, sync_latency: {low: 1ms, high: 900ms}}
- at: 597ms
  kind: rolling_restart
  nodes: all
  how: kill
  for: 11ms
  period: 196ms
- at: 2857ms
  kind: join
  nodes: random
- {at: 1125ms, kind: checkpoint, nodes: all}
- {at: 2124ms, kind: checkpoint, nodes: random}
- {at: 3154ms, for: 122ms, kind: restore, nodes: all}
- {at: 2154ms, kind: backup, nodes: random}
- at: 3115ms
  kind: audit
  operation: scan
- at: 2963ms
  kind: audit
  operation: setnx
- {at: 3263ms, kind: audit}
- {at: 3844ms, kind: audit}
- {at: 100ms..3s, for: 44ms, kind: crash, nodes: all}
- {at: 100ms..3s, for: 15ms, kind: crash, nodes: all}
- {at: 100ms..3s, for: 18ms, kind: crash, nodes: all}
- {at: 100ms..3s, for: 20ms, kind: crash, nodes: all}
- {at: 100ms..3s, for: 13ms, kind: crash, nodes: all}
- {at: 100ms..3s, for: 43ms, kind: crash, nodes: all}
- {at: 100ms..3s, for: 43ms, kind: crash, nodes: all}
- {at: 100ms..3s, for: 19ms, kind: crash, nodes: all}
- {at: 100ms..3s, for: 11ms, kind: crash, nodes: all}
- {at: 100ms..3s, for: 19ms, kind: crash, nodes: all}
- {at: 100ms..3s, for: 13ms, kind: crash, nodes: all}
expect:
  activity: measured
seed_offset: 894
