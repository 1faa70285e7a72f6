# Drawn by scenarios/anything.yaml, seed 1154. A replica that lacks the only one of the other data
# centre must refuse a write with w = all, so that the next is asked. A fallback in its own is of
# no use.
name: fallback_in_the_wrong_data_centre
duration: 7300ms
converge_within: 180s
cluster:
  nodes: 5
  keyspace:
    sloppy: true
    strict: true
    siblings: winner
    atomicity: refuse
    n: {east: 1, west: 3}
    r: local
    w: all
    dw: 1
  keyspaces: []
  node_settings:
  - {nodes: all, datacentre: west}
  - {nodes: n1, datacentre: east}
  - {nodes: random, weight: 7}
  - {nodes: all, old_version: 6}
  partitions: 16
  vnodes: 42
  scan: cluster
  request_timeout: 266ms
  gossip_interval: 313ms
  suspect_after: 1459ms
  dead_after: 1301ms
  reconnect_after: 478ms
  handoff_interval: 1565ms
  anti_entropy_interval: 873ms
  read_repair: true
  store:
    sync: always
    sync_interval: 917ms
    memtable: 16KiB
    table: 8KiB
    log_segment: 16KiB
    log_spares: 4
    compaction_rate: 64KiB
    filter_bits_per_key: 7
  limits: {}
network:
  connection_timeout: 4114ms
  link:
    latency: {low: 10us, high: 1390us}
    bandwidth: 4MiB
    stall: {low: 1ms, high: 282ms}
disk:
  sector: 4KiB
  read_latency: {low: 50us, high: 83ms}
  write_latency: {low: 10us, high: 11ms}
  sync_latency: {low: 500us, high: 38ms}
  after_sync_error: shows
clients:
- count: 2
  node: any
  failover: true
  retries: 3
  rate: 22
  in_flight: 3
  start: 1099ms
  timeout: 4307ms
  key_prefix: k
  keys: 1
  distribution: uniform
  value_size: 16..4KiB
  mix:
    get: 2
    read: 3
    put: 4
    delete: 0
    set: 1
    remove: 0
    merge: 0
  context: last
- name: flow
  count: 6
  failover: false
  distribution: fresh
  key_prefix: "r:f"
  keys: 188
  value_size: 16
  think_time: {low: 714ms}
  after_changes: 10ms
  mix: {set: 4, remove: 1, get: 1}
faults:
- at: 2299ms
  for: 695ms
  kind: slow
  nodes: random
  step_cost: {low: 1ms, high: 17ms}
- at: 1450ms
  for: 2281ms
  kind: disk
  nodes: "random:2"
  disk: {capacity: 4KiB, reports_free_space: true}
- at: 509ms
  for: 4962ms
  kind: disk
  nodes: all
  disk: {capacity: 4KiB, reports_free_space: true}
- at: 1406ms
  for: 114ms
  kind: settings
  how: kill
  nodes: all
  cluster: {store: {sync: always, memtable: 8KiB, compression: none}}
- at: 3513ms
  for: 3505ms
  kind: partition
  groups: [n1 clients, rest]
  one_way: true
- {at: 2188ms, kind: checkpoint, nodes: random}
- {at: 3284ms, for: 284ms, kind: restore, nodes: all}
- {at: 844ms, kind: backup, nodes: random}
- {at: 3017ms, kind: backup, nodes: random}
- at: 1256ms
  kind: audit
- {at: 3033ms, kind: audit}
- {at: 3500ms, for: 27ms, kind: tolerable_loss}
- {at: 3794ms, kind: audit}
expect:
  activity: measured
seed_offset: 1153
