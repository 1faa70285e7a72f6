# A keyspace changes, the answer is lost, and an emptied node refuses the order again by its first
# map. Placement must be judged by the new keyspace all the same.
name: keyspace_change_refused_after_it_was_made
duration: 5674ms
converge_within: 180s
cluster:
  nodes: 5
  founders: 3
  keyspace:
    sloppy: false
    strict: false
    atomicity: best_effort
    n: {east: 1, west: 1}
    r: each
    w: all
  keyspaces: []
  node_settings:
    - {nodes: all, datacentre: west}
    - {nodes: random, datacentre: east}
    - {nodes: all, old_version: 6}
  partitions: 16
  vnodes: 45
  scan: cluster
  placement: balanced
  request_timeout: 197ms
  hedge_after: 0
  gossip_interval: 157ms
  suspect_after: 500ms
  dead_after: 1697ms
  reconnect_after: 406ms
  handoff_interval: 1411ms
  anti_entropy_interval: 2226ms
  work_cost: {entry: 1us, kibibyte: 100ns}
  read_repair: true
  store:
    sync: interval
    sync_interval: 477ms
    memtable: 8KiB
    cache: 128KiB
    table: 32KiB
    log_segment: 64KiB
    log_spares: 1
    filter_bits_per_key: 14
    compression: none
  limits: {hints: 4KiB}
network:
  connection_timeout: 651ms
  datacentres:
    - {from: east, to: west, link: {latency: {low: 56ms}}}
  link:
    latency: {low: 10us, high: 1093us}
    bandwidth: 256KiB
    stall: {low: 1ms, high: 1108ms}
    loss: 1/2000
    flip: 1/1000
disk: {after_sync_error: shows}
clients:
  - count: 1
    node: any
    failover: true
    half_close: true
    retries: 4
    rate: 31
    start: 472ms
    timeout: 3818ms
    key_prefix: k
    keys: 5
    distribution: sequential
    value_size: 16..64
    mix: {get: 0, read: 3, put: 0, delete: 0, set: 2, remove: 0, merge: 1}
    context: fresh
  - count: 1
    node: any
    failover: true
    retries: 3
    rate: 23
    in_flight: 2
    start: 835ms
    timeout: 2638ms
    key_prefix: "k{a}"
    keys: 84
    distribution: uniform
    mix: {get: 1, read: 1, put: 0, delete: 0, set: 4, remove: 1, merge: 1}
    context: last
  - count: 1
    node: any
    failover: true
    retries: 4
    rate: 167
    start: 305ms
    key_prefix: k
    keys: 2
    distribution: uniform
    value_size: 16..64
    mix: {get: 2, read: 0, put: 0, delete: 0, set: 3, remove: 2, merge: 0}
    context: fresh
    request: {dw: 0, pr: 0, pw: 1}
  - count: 4
    node: sticky
    rate: 51
    timeout: 4981ms
    key_prefix: "r:"
    keys: 6
    distribution: zipf
    mix: {get: 3, set: 3, remove: 0}
  - count: 2
    node: sticky
    rate: 7
    start: 1679ms
    key_prefix: u
    keys: 2
    value_size: 16..64
    ttl: 50ms..2s
    mix:
      get: 3
      read: 1
      pttl: 1
      put: 1
      delete: 1
      set: 1
      reset: 2
      remove: 1
      incr: 4
      decr: 1
      expire: 2
      persist: 1
      setnx: 1
      setxx: 1
      getset: 1
      getdel: 1
      multi: 2
      batch: 1
      keepttl: 1
      getex: 1
      getpersist: 1
  - {count: 1, node: any, rate: 3, start: 315ms, timeout: 2003ms, keys: 1, mix: {scan: 2, keys: 1}}
  - name: flow
    count: 4
    failover: false
    distribution: fresh
    key_prefix: f
    keys: 184
    value_size: 16
    think_time: {low: 364ms}
    after_changes: 32ms
    mix: {set: 4, remove: 1, get: 1}
faults:
  - {at: 1832ms, for: 1526ms, kind: copy, nodes: random}
  - {at: 3545ms, for: 910ms, kind: wrong_secret, nodes: random}
  - {at: 1137ms, for: 3276ms, kind: flap, from: random, to: all, period: 432ms, one_way: true}
  - at: 1983ms
    for: 3985ms
    kind: link
    from: random
    to: all
    link: {latency: {low: 1ms, high: 526ms}, loss: 1/1000}
  - {at: 2877ms, kind: keyspaces, cluster: {keyspace: {n: 5, r: 1, w: 4, strict: false}}}
  - {at: 827ms, kind: checkpoint, nodes: all}
  - {at: 2978ms, kind: checkpoint, nodes: "random:2"}
  - {at: 3322ms, kind: backup, nodes: random}
  - {at: 3500ms, for: 116ms, kind: tolerable_loss}
  - {at: 3770ms, kind: audit}
expect: {activity: measured}
seed_offset: 216
