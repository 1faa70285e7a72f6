# Drawn by scenarios/anything.yaml, seed 1882. The link to a replica that a read needs has
# carried nothing for a second. The read must wait, and not be refused at once.
# proof: harness/judge/truth/uptime.c
# - are_well = link->spell.condition == CONDITION_WELL
# + are_well = link->spell.condition >= CONDITION_AILING
name: read_shed_over_a_bad_link
seed_offset: 1914
duration: 6500ms
converge_within: 180s
cluster:
  checks_strict: false
  nodes: 5
  keyspace:
    sloppy: true
    strict: true
    siblings: winner
    n: {east: 1, west: 1}
    r: all
    w: local
    dw: 0
  keyspaces:
  - name: registers
    prefix: "r:"
    sloppy: false
    strict: true
    n: 4
    r: 2
    w: 3
    dw: 0
  node_settings:
  - {nodes: all, datacentre: west}
  - {nodes: n1, datacentre: east}
  - {nodes: random, disk: {sync_latency: {low: 1ms, high: 20ms}}}
  partitions: 64
  request_timeout: 1263ms
  gossip_interval: 180ms
  suspect_after: 1809ms
  dead_after: 343ms
  reconnect_after: 26ms
  handoff_interval: 662ms
  anti_entropy_interval: 2896ms
  restart_after_halt: 2497ms
  read_repair: true
  ask_all: true
  store:
    sync: interval
    sync_interval: 429ms
    memtable: 16KiB
    cache: 16KiB
    block: 1KiB
    table: 8KiB
    log_segment: 16KiB
    log_spares: 4
    filter_bits_per_key: 10
    compression: none
  limits: {repair_rate: 64MiB}
  clock: {offset: -3165ms, drift_per_million: 432}
  step_cost: 5us
  work_cost: {entry: 0, kibibyte: 0, socket: 0}
  flow_control: false
  forms_first: false
network:
  connection_timeout: 2765ms
  link:
    latency: 100us..500us
    stall: {low: 1ms, high: 415ms}
    loss: 1/2000
    flip: 1/1000
  host_bandwidth: 0
disk:
  sector: 64
  write_latency: {low: 10us, high: 15ms}
  after_sync_error: forgets
clients:
- count: 1
  node: sticky
  failover: false
  rate: 45
  start: 602ms
  key_prefix: k
  keys: 7
  distribution: sequential
  value_size: 16..64
  mix:
    get: 2
    read: 3
    put: 1
    delete: 0
    set: 1
    remove: 0
    merge: 0
  context: fresh
- count: 3
  nodes: random
  node: any
  failover: true
  retries: 1
  rate: 5
  gaps: even
  start: 1784ms
  key_prefix: k
  keys: 252
  distribution: uniform
  value_size: 16..4KiB
  mix:
    get: 1
    read: 0
    put: 0
    delete: 1
    set: 1
    remove: 1
    merge: 2
  context: fresh
- count: 3
  nodes: "pick:1"
  node: sticky
  failover: true
  retries: 3
  rate: 35
  start: 150ms
  timeout: 3125ms
  key_prefix: "k{a}"
  keys: 55
  distribution: zipf
  mix:
    get: 2
    read: 1
    put: 4
    delete: 2
    set: 1
    remove: 2
    merge: 0
  context: fresh
- count: 2
  node: sticky
  rate: 16
  key_prefix: "r:"
  keys: 8
  distribution: zipf
  mix: {get: 2, set: 1, remove: 0}
- count: 2
  node: sticky
  rate: 17
  start: 1058ms
  key_prefix: u
  keys: 35
  value_size: 16..64
  ttl: 1ms..100ms
  ttl_form: any
  mix: {incr: 6, decr: 1, get: 2}
- name: flow
  count: 5
  failover: true
  distribution: fresh
  key_prefix: f
  keys: 108
  value_size: 16
  think_time: {low: 555ms}
  after_changes: 8ms
  mix: {set: 4, get: 1}
faults:
- {at: 2657ms, kind: checkpoint, nodes: "random:2"}
- {at: 1871ms, kind: raise_version}
- {at: 2804ms, kind: raise_version}
- {at: 2440ms, for: 374ms, kind: downgrade, nodes: random}
- at: 3149ms
  kind: audit
  operation: incr
- at: 3820ms
  kind: audit
- {at: 3022ms, kind: audit}
- {at: 3500ms, for: 67ms, kind: tolerable_loss}
expect:
  activity: measured
