# Drawn by scenarios/anything.yaml, seed 1405. A link between the replicas of an update carries
# nothing, and is not yet suspect. The update must wait, and not be refused at once.
# proof: harness/judge/truth/uptime.c
# - are_well = link->spell.condition == CONDITION_WELL
# + are_well = link->spell.condition >= CONDITION_AILING
name: update_shed_over_a_bad_link
seed_offset: 849106
duration: 3900ms
converge_within: 180s
cluster:
  checks_strict: false
  nodes: 5
  founders: 3
  keyspace:
    sloppy: false
    strict: true
    n: 3
    r: 2
    w: 3
    dw: 1
    pw: 1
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
  - {nodes: "random:2", datacentre: east}
  partitions: 8
  vnodes: 49
  request_timeout: 1243ms
  hedge_after: 9000us
  gossip_interval: 85ms
  suspect_after: 569ms
  dead_after: 888ms
  reconnect_after: 124ms
  handoff_interval: 949ms
  anti_entropy_interval: 3905ms
  restart_after_halt: 1539ms
  read_repair: true
  store:
    sync: never
    sync_interval: 318ms
    memtable: 16KiB
    block: 1KiB
    table: 8KiB
    log_segment: 1MiB
    log_spares: 0
    compression: lz4
  limits:
    hints: 64KiB
    repair_rate: 64MiB
  clock: {offset: -4980ms, drift_per_million: 12}
  step_cost: 5us
  work_cost: {entry: 0, kibibyte: 0, socket: 0}
  flow_control: false
  forms_first: false
network:
  connection_timeout: 4167ms
  link:
    latency: {kind: pareto, low: 906us, high: 500ms}
    bandwidth: 4MiB
    stall_chance: 1/1000
    stall: {low: 1ms, high: 1197ms}
    loss: 1/2000
    flip: 1/1000
  host_bandwidth: 0
disk:
  read_latency: {low: 35us, high: 14ms}
  write_latency: {low: 7us, high: 19ms}
  sync_latency: {low: 500us, high: 21ms}
  after_sync_error: shows
clients:
- count: 2
  node: any
  failover: true
  rate: 5
  gaps: even
  start: 1523ms
  timeout: 2808ms
  key_prefix: k
  keys: 6
  distribution: uniform
  value_size: 16..64
  mix:
    get: 3
    read: 0
    put: 0
    delete: 1
    set: 0
    remove: 0
    merge: 1
  context: none
- count: 3
  nodes: n1
  node: sticky
  failover: true
  rate: 38
  in_flight: 3
  start: 233ms
  key_prefix: k
  keys: 5
  distribution: zipf
  value_size: 1KiB..64KiB
  mix:
    get: 3
    read: 0
    put: 1
    delete: 2
    set: 3
    remove: 2
    merge: 1
  context: fresh
- count: 4
  node: any
  failover: true
  rate: 32
  start: 1543ms
  timeout: 1829ms
  key_prefix: k
  keys: 5
  distribution: sequential
  value_size: 16..4KiB
  mix:
    get: 0
    read: 0
    put: 2
    delete: 2
    set: 2
    remove: 2
    merge: 2
  context: none
  request: {r: 2, w: 3}
- count: 2
  node: sticky
  rate: 53
  key_prefix: "r:"
  keys: 3
  distribution: zipf
  mix: {get: 2, set: 2, remove: 1}
- count: 2
  nodes: random
  node: sticky
  rate: 35
  start: 876ms
  timeout: 188ms
  key_prefix: k
  keys: 9
  value_size: 16..64
  ttl: 1h..9000h
  ttl_form: any
  mix: {set: 2, setnx: 1, expire: 4, persist: 1, keepttl: 0, getex: 0, getpersist: 0, remove: 0,
      get: 4, pttl: 1}
- name: flow
  count: 6
  failover: false
  distribution: fresh
  key_prefix: "r:f"
  keys: 86
  value_size: 16
  think_time: {low: 721000us}
  after_changes: 20ms
  mix: {setnx: 1}
faults:
- {at: 615ms, kind: checkpoint, nodes: all}
- {at: 2411ms, kind: checkpoint, nodes: "random:2"}
- {at: 3130ms, kind: audit}
- {at: 3500ms, for: 128ms, kind: tolerable_loss}
- {at: 3796ms, kind: audit}
expect:
  activity: measured
