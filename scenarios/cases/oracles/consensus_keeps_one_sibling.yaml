# Drawn by scenarios/anything.yaml. A key that becomes linearizable keeps only the newest of its
# siblings.
# proof: harness/judge/oracles/oracle_end.c
# - if (!write_replaces_earlier(history, write))
# + if (!write->blind)
name: consensus_keeps_one_sibling
duration: 6310ms
seed_offset: 11
converge_within: 180s
cluster:
  checks_strict: false
  nodes: 3
  founders: 2
  keyspace:
    sloppy: false
    strict: false
    siblings: winner
    n: 1
    r: 1
    w: 1
    pr: 1
    pw: 0
    dw: 0
  keyspaces:
  - name: registers
    prefix: "r:"
    sloppy: false
    strict: true
    n: 3
    r: 2
    w: 2
    dw: 0
  node_settings:
  - {nodes: all, datacentre: west}
  partitions: 8
  request_timeout: 1265ms
  hedge_after: 0
  gossip_interval: 428ms
  suspect_after: 1924ms
  dead_after: 644ms
  reconnect_after: 23ms
  handoff_interval: 391ms
  anti_entropy_interval: 1654ms
  work_cost: {entry: 1us, kibibyte: 100ns, socket: 0}
  read_repair: true
  store:
    sync: interval
    sync_interval: 367ms
    cache: 16KiB
    block: 512
    log_segment: 16KiB
    log_allocate: false
    log_spares: 0
    compression: zstd
  limits:
    hints: 4KiB
    repair_rate: 64MiB
  step_cost: 5us
  flow_control: false
  forms_first: false
network:
  connection_timeout: 2196ms
  link:
    stall_chance: 1/1000
    stall: {low: 1ms, high: 1351ms}
    segment: 7078B
    flip: 1/10000
  host_bandwidth: 0
disk:
  sync_latency: {low: 500us, high: 34ms}
  bandwidth: 197218075B
  after_sync_error: shows
clients:
- count: 4
  node: sticky
  failover: true
  retries: 1
  rate: 35
  datacentre: west
  start: 1285ms
  timeout: 1245ms
  key_prefix: k
  keys: 19
  distribution: uniform
  value_size: 16..4KiB
  mix:
    get: 0
    read: 2
    put: 3
    delete: 0
    set: 1
    remove: 0
    merge: 0
  context: none
- count: 5
  node: sticky
  rate: 39
  timeout: 2714ms
  key_prefix: "r:"
  keys: 3
  distribution: zipf
  mix: {get: 4, set: 1, remove: 1}
- count: 4
  node: sticky
  rate: 21
  timeout: 3346ms
  key_prefix: "c:"
  keys: 1
  ttl: 50ms..2s
  mix: {get: 4, cas: 3, watch: 2, delifeq: 1, setnx: 1, remove: 1, reset: 0, incr: 2, expire: 0}
- name: flow
  count: 3
  failover: true
  distribution: fresh
  key_prefix: f
  keys: 123
  value_size: 16
  think_time: {low: 858ms}
  after_changes: 22ms
  mix: {set: 4, remove: 1, get: 1}
faults:
- at: 3257ms
  for: 956ms
  kind: flap
  from: random
  to: all
  period: 121ms
- at: 2580ms
  kind: clock_step
  nodes: all
  by: -1221ms
- at: 575ms
  kind: keyspaces
  cluster:
    keyspace: {n: 2, linearizable: true}
- at: 1195ms
  for: 1132ms
  kind: wrong_secret
  nodes: random
- {at: 2735ms, kind: checkpoint, nodes: random}
- at: 1948ms
  kind: audit
  operation: keys
- {at: 3279ms, kind: audit}
- {at: 500ms..3900ms, for: 27ms, kind: pause, nodes: "pick:2"}
- {at: 500ms..3900ms, for: 89ms, kind: pause, nodes: "pick:2"}
- {at: 500ms..3900ms, for: 36ms, kind: pause, nodes: "pick:2"}
- {at: 500ms..3900ms, for: 114ms, kind: pause, nodes: "pick:2"}
- {at: 500ms..3900ms, for: 63ms, kind: pause, nodes: "pick:2"}
- {at: 500ms..3900ms, for: 118ms, kind: pause, nodes: "pick:2"}
- {at: 500ms..3900ms, for: 36ms, kind: pause, nodes: "pick:2"}
- at: 234ms
  for: 197ms
  when:
    mark: write_floor_known
    occurrence: 4
  kind: disk_wipe
  nodes: marked
expect:
  activity: measured
