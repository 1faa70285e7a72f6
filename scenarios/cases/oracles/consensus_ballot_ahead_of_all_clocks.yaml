# A node with a fast clock is replaced. A value whose ballot is ahead of all logical clocks stays
# after it has expired, until the time has caught up.
# proof: harness/run/final/run_expired.c
# - needed += truth_clock_skew(run->history, WHOLE_RUN);
# + ;
name: consensus_ballot_ahead_of_all_clocks
seed_offset: 785279
cluster:
  nodes: 5
  node_settings:
    - {nodes: n1, clock: {offset: 11s}}
    - {nodes: n3, clock: {offset: 22s}}
    - {nodes: n5, clock: {offset: 33s}}
    - {nodes: all, rack: r1}
    - {nodes: n2, rack: r2}
    - {nodes: "n1 n3"}
    - {nodes: n4, clock: {offset: 10m}}
  keyspace: {linearizable: true, n: 3}
  partitions: 4
  vnodes: 4
  placement: ring
  request_timeout: 1s
  gossip_interval: 425ms
  suspect_after: 1100ms
  dead_after: 3550ms
  hedge_after: 32500us
  handoff_interval: 2800ms
  anti_entropy_interval: 3100ms
  read_repair: true
  restart_after_halt: 700ms
  store:
    sync: always
    sync_interval: 150ms
    log_segment: 16KiB
    memtable: 4KiB
    table: 1KiB
    block: 256
    cache: 1KiB
  reconnect_after: 295ms
  founders: 4
  step_cost: 5us
  limits: {repair_rate: 64MiB}
clients:
  - name: a
    count: 4
    key_prefix: "sr:"
    keys: 60
    context: fresh
    distribution: zipf
    mix: {cas: 3, set: 1, remove: 2, watch: 2, incr: 2, expire: 1, get: 5}
    failover: true
    think_time: {low: 5ms, high: 1520ms}
    ttl: 500ms
    stop: 27s
  - name: b
    count: 4
    key_prefix: "sr:"
    keys: 60
    context: none
    distribution: zipf
    mix: {cas: 3, set: 1, remove: 2, watch: 2, incr: 2, expire: 1, get: 5}
    failover: false
    think_time: {low: 5ms, high: 1520ms}
    ttl: 1550ms
    stop: 27s
  - name: side
    count: 2
    node: any
    key_prefix: side
    keys: 100
    distribution: fresh
    mix: {set: 4, remove: 1, get: 2}
    think_time: {low: 550ms}
    stop: 27s
network: {connection_timeout: 2450ms, link: {latency: {low: 1ms, high: 23ms}}, host_bandwidth: 0}
disk:
  sync_latency: {low: 5ms, high: 275ms}
  write_latency: {low: 500us, high: 38ms}
  unsynced: drawn
faults:
  - {at: 7540ms, kind: leave, nodes: n3}
  - {at: 10900ms, kind: replace, from: n4, to: n5}
  - {at: 19925ms, kind: cut, to: n3, from: all}
  - {at: 20380ms, kind: cut, from: n4, to: all}
  - {at: 20405ms, kind: disk, nodes: all, for: 950ms, disk: {write_latency: {low: 380ms}}}
  - {at: 20450ms, kind: cut, to: n2, from: n3}
  - {at: 20660ms, kind: cut, to: n3, from: all}
  - {at: 21120ms, kind: disk, nodes: n3, for: 120ms, disk: {write_latency: {low: 485ms}}}
  - {at: 21825ms, kind: cut, to: "n2 n3", from: all}
  - {at: 22045ms, kind: cut, from: n3, to: all}
  - {at: 22325ms, kind: cut, to: n2, from: all}
  - {at: 22335ms, kind: cut, from: random, to: all}
  - {at: 22420ms, kind: cut, to: all, from: random}
  - {at: 22955ms, kind: bit_rot, nodes: n1, bits: 8, files: table}
  - {at: 23160ms, kind: cut, to: all, from: random}
  - {at: 23245ms, kind: cut, from: n1, to: n2}
  - {at: 23380ms, kind: cut, to: all, from: random}
  - {at: 23380ms, kind: cut, from: random, to: all}
  - {at: 23750ms, kind: disk, nodes: n4, for: 950ms, disk: {sync_latency: {low: 435ms}}}
  - {at: 24275ms, kind: cut, from: n3, to: n4}
  - {at: 24305ms, kind: cut, to: all, from: random}
  - {at: 24580ms, kind: cut, from: random, to: all}
  - {at: 25070ms, kind: disk, nodes: n1, for: 410ms, disk: {bit_rot: 1/20}}
  - {at: 25330ms, kind: disk, nodes: n1, for: 650ms, disk: {sync_error: 1/2}}
  - {at: 25485ms, kind: cut, from: n4, to: n1}
  - {at: 27s, kind: audit}
duration: 29s
converge_within: 366s
expect: {activity: off}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
