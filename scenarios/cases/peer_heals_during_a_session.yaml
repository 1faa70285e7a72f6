# A bad sector takes a key from n4, which gets it back from n1 while n3 compares with n4. The oracle
# counted the copy as held without a break, and demanded that the session bring it to n3.
name: peer_heals_during_a_session
seed_offset: 225
duration: 4665ms
converge_within: 180s
cluster:
  nodes: 5
  keyspace:
    sloppy: false
    strict: true
    siblings: error
    atomicity: refuse
    n: 3
    r: 1
    w: 1
    pw: 1
  keyspaces: []
  node_settings:
  - {nodes: all, datacentre: west}
  - {nodes: all, old_version: 7}
  partitions: 16
  scan: cluster
  placement: balanced
  request_timeout: 304ms
  hedge_after: 0
  gossip_interval: 499ms
  suspect_after: 655ms
  dead_after: 507ms
  reconnect_after: 221ms
  handoff_interval: 1423ms
  anti_entropy_interval: 591ms
  read_repair: false
  store:
    sync: interval
    sync_interval: 554ms
    memtable: 8KiB
    cache: 128KiB
    table: 32KiB
    log_segment: 64KiB
    log_allocate: false
    log_spares: 3
    filter_bits_per_key: 16
    compression: none
  limits: {}
network:
  connection_timeout: 3286ms
  link:
    stall: {low: 1ms, high: 1654ms}
    segment: 2163B
disk:
  read_latency: {low: 50us, high: 51ms}
  after_sync_error: forgets
clients:
- count: 1
  nodes: n1
  node: sticky
  failover: true
  retries: 5
  rate: 102
  read_after: {high: 2ms}
  start: 380ms
  timeout: 2728ms
  key_prefix: k
  keys: 1
  distribution: uniform
  value_size: 1KiB..64KiB
  mix:
    get: 3
    read: 1
    put: 3
    delete: 0
    set: 3
    remove: 0
    merge: 0
  context: fresh
- count: 2
  node: sticky
  failover: true
  rate: 19
  start: 1639ms
  timeout: 1828ms
  key_prefix: k
  keys: 3
  distribution: uniform
  value_size: 16..4KiB
  mix:
    get: 1
    read: 3
    put: 1
    delete: 0
    set: 4
    remove: 0
    merge: 1
  context: fresh
- count: 2
  node: sticky
  rate: 49
  key_prefix: "r:"
  keys: 25
  distribution: zipf
  mix: {get: 4, set: 1, remove: 0}
- count: 3
  node: sticky
  rate: 65
  start: 832ms
  timeout: 3133ms
  key_prefix: u
  keys: 20
  value_size: 16..64
  ttl: 1ms..100ms
  ttl_form: any
  expire_if: any
  mix: {incr: 6, multi: 2, reset: 0, remove: 0, batch: 1, persist: 1, get: 3, pttl: 1}
- count: 4
  node: sticky
  retries: 1
  rate: 9
  start: 1606ms
  key_prefix: k
  keys: 55
  value_size: 16..64
  ttl_form: ex
  expire_if: any
  mix: {setnx: 6, getdel: 2, get: 1}
- count: 2
  node: any
  rate: 6
  start: 118ms
  timeout: 1632ms
  keys: 1
  mix: {scan: 2, keys: 1}
- name: flow
  count: 4
  failover: false
  distribution: fresh
  key_prefix: "other:f"
  keys: 91
  value_size: 16
  think_time: {low: 337ms}
  after_changes: 4ms
  mix: {set: 4, get: 1}
faults:
- at: 1127ms
  kind: disk_wipe
  nodes: random
  for: 1216ms
- at: 1357ms
  kind: bad_sector
  nodes: random
- at: 1234ms
  for: 395ms
  kind: disk
  nodes: "random:2"
  disk: {capacity: 4KiB, reports_free_space: true}
- at: 2307ms
  kind: bad_sector
  nodes: random
- at: 2173ms
  kind: reweigh
  nodes: random
- {at: 2146ms, kind: backup, nodes: random}
- {at: 3128ms, kind: audit}
- {at: 3500ms, for: 41ms, kind: tolerable_loss}
- {at: 3770ms, kind: audit}
- {at: 500ms..3900ms, for: 99ms, kind: pause, nodes: "pick:2"}
- {at: 500ms..3900ms, for: 40ms, kind: pause, nodes: "pick:2"}
- {at: 500ms..3900ms, for: 89ms, kind: pause, nodes: "pick:2"}
- {at: 500ms..3900ms, for: 174ms, kind: pause, nodes: "pick:2"}
- {at: 500ms..3900ms, for: 141ms, kind: pause, nodes: "pick:2"}
- {at: 500ms..3900ms, for: 188ms, kind: pause, nodes: "pick:2"}
- {at: 500ms..3900ms, for: 43ms, kind: pause, nodes: "pick:2"}
- {at: 500ms..3900ms, for: 75ms, kind: pause, nodes: "pick:2"}
- {at: 500ms..3900ms, for: 141ms, kind: pause, nodes: "pick:2"}
- {at: 500ms..3900ms, for: 57ms, kind: pause, nodes: "pick:2"}
- {at: 500ms..3900ms, for: 121ms, kind: pause, nodes: "pick:2"}
expect:
  activity: measured
reaches:
  - {figure: restarts, at_least: 1}
  - {figure: disk_errors, at_least: 1}
