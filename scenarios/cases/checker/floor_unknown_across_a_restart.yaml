# A founder is down from the start, so n1 never learns its write floor. After a restart it must meet
# the replicas of a key again before it takes a write, however long it had served.
# proof: harness/judge/truth/uptime.c
# - larger_of(record->whole_since, record->informed_since)
# + record->whole_since
name: floor_unknown_across_a_restart
seed_offset: 38789
duration: 6466020us
cluster:
  nodes: 4
  keyspace:
    n: 3
    r: 2
    w: 1
    dw: 0
    pr: 0
    pw: 0
    sloppy: false
    strict: false
    atomicity: best_effort
  partitions: 2
  vnodes: 4
  request_timeout: 170ms
  gossip_interval: 94ms
  suspect_after: 420ms
  dead_after: 690ms
  reconnect_after: 66ms
  hedge_after: 14ms
  handoff_interval: 210ms
  anti_entropy_interval: 180ms
  read_repair: false
  restart_after_halt: 1s
  store: {sync: interval, sync_interval: 30ms, log_segment: 16KiB, block: 512}
  node_settings:
    - {nodes: n2, weight: 2}
  limits: {client_output: 33554432}
  step_cost: 5us
  work_cost: {entry: 0, kibibyte: 0, socket: 0}
  forms_first: false
clients:
  - {name: a, count: 6, key_prefix: "ly:", keys: 20, context: last, retries: 2}
  - name: b
    count: 6
    key_prefix: "ly:"
    keys: 20
    context: fresh
    half_close: true
    retries: 2
    request: {dw: 1}
  - mix: {set: 5, expire: 2, persist: 1, getex: 1, get: 2, pttl: 1}
    ttl: 79ms
    name: flow
    count: 4
    failover: false
    distribution: fresh
    key_prefix: "ly:f"
    value_size: 16
    keys: 200
    after_changes: 5800us
    think_time: {low: 2700ms}
network: {connection_timeout: 1700ms, host_bandwidth: 0}
disk: {after_sync_error: forgets}
operations:
  - {at: 110ms, client: a1, node: n4, setnx: "ly:3", ttl: 1513ms}
  - {at: 127ms, client: b2, node: n1, multi: "ly:0", ttl: 1000000000s, by: 708}
  - {at: 240990us, client: b6, node: n4, setnx: "ly:5"}
  - {at: 290990us, client: b3, node: n4, remove: "ly:3"}
  - {at: 673100us, client: a4, node: n1, put: "ly:19", ttl: 3301ms}
  - {at: 675600us, client: a2, node: n2, delete: "ly:19"}
  - {at: 676120us, client: a5, node: n1, read: "ly:19"}
  - {at: 788300us, client: a5, node: n2, incr: "ly:0", by: 66}
  - {at: 932ms, client: a1, node: n1, delete: "ly:0"}
  - {at: 932150us, client: a4, node: n3, read: "ly:0"}
  - {at: 940ms, client: b6, node: n2, get: "ly:3"}
  - {at: 970800us, client: b1, node: n2, reset: "ly:3"}
  - {at: 973100us, client: b6, node: n1, set: "ly:3"}
  - {at: 991150us, client: b4, node: n2, read: "ly:0"}
  - {at: 991610us, client: a3, node: n2, put: "ly:0", ttl: 981ms}
  - {at: 1300990us, client: b2, node: n3, setnx: "ly:3", ttl_form: psetex}
  - {at: 2173100us, client: a5, node: n3, get: "ly:0"}
  - {at: 2173560us, client: b4, node: n3, multi: "ly:0", ttl: 2701ms, ttl_form: exat, by: 172}
  - {at: 2173630us, client: b1, node: n2, read: "ly:0"}
  - {at: 2289900us, client: a4, node: n3, reset: "ly:0"}
  - {at: 2321900us, client: a1, node: n1, pttl: "ly:0"}
  - {at: 2434230us, client: a2, node: n2, getpersist: "ly:3"}
  - {at: 2479230us, client: b6, node: n1, read: "ly:3"}
  - {at: 2502360us, client: b1, node: n2, expire: "ly:0", ttl: 282ms, ttl_form: px, expire_if: nx}
  - {at: 2750860us, client: a4, node: n4, remove: "ly:3"}
  - {at: 3533ms, client: b3, node: n4, get: "ly:5"}
  - {at: 3533390us, client: a2, node: n3, read: "ly:5"}
  - {at: 3534070us, client: a3, node: n1, delete: "ly:5"}
  - {at: 4123360us, client: b5, node: n4, get: "ly:0"}
  - {at: 4124100us, client: b5, node: n1, read: "ly:0"}
  - {at: 4125500us, client: b1, node: n1, scan: "ly:3"}
  - {at: 4203360us, client: b4, node: n1, delete: "ly:0"}
  - {at: 5337220us, client: b3, node: n4, put: "ly:3", ttl: 84ms, ttl_form: exat}
  - {at: 6137220us, client: b1, node: n2, put: "ly:3", ttl: 521ms, ttl_form: setex}
  - {at: 6141320us, client: a6, node: n3, read: "ly:3"}
  - {at: 6144420us, client: a6, node: n3, read: "ly:3"}
  - {at: 6180620us, client: a6, node: n1, read: "ly:3"}
  - {at: 6186320us, client: b2, node: n1, read: "ly:3"}
faults:
  - {at: 990us, kind: crash, nodes: n4, for: 2900290us, how: power}
  - {at: 128300us, kind: partition, groups: [n2, rest], for: 2415060us, one_way: true}
  - {at: 1373100us, kind: clock_step, nodes: n2, by: -7400000ms}
  - {at: 1373930us, kind: pause, nodes: n4, for: 4985690us}
  - {at: 1392100us, kind: stop, nodes: n2, for: 1100us}
  - {at: 1503200us, kind: audit, operation: keepttl}
  - {at: 2561360us, kind: stop, nodes: n2, for: 1500us}
  - {at: 2782860us, kind: audit, operation: expire}
  - {at: 2803360us, kind: crash, nodes: all, for: 1381155us, how: power}
  - {at: 4125515us, kind: crash, nodes: n2, for: 1349460us, how: power}
  - {at: 4216515us, kind: partition, groups: [n2, rest], for: 110780us}
  - {at: 4216625us, kind: partition, groups: [rest, n2], for: 1258350us}
  - {at: 5006975us, kind: tolerable_loss, for: 64ms}
  - {at: 5084975us, kind: audit}
  - {at: 5487220us, kind: clock_step, nodes: n2, by: -48ms}
  - {at: 5521975us, kind: stop, nodes: all, for: 1300us}
  - {at: 5703275us, kind: audit, operation: persist}
  - {at: 6413620us, kind: stop, nodes: n4, for: 2400us}
  - {at: 6465020us, kind: audit, operation: persist}
converge_within: 192600ms
expect: {activity: off}
# release: 0.3.0+unknown
