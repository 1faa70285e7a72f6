# n2 has no cache and takes up to 8.5 ms for a step. It removes its tombstones minutes after the
# others, but must keep advancing.
name: slow_node_without_a_cache
seed_offset: 603783
cluster:
  clock_bound: 0
  nodes: 7
  node_settings:
    - {nodes: all, datacentre: west}
    - {nodes: "n1 n3", datacentre: east}
    - {nodes: n2, step_cost: {low: 25us, high: 8500us}}
  keyspace:
    n: {east: 2, west: 3}
    r: each
    w: local
    dw: 0
    pr: 0
    pw: 0
    sloppy: false
    strict: false
    atomicity: best_effort
  partitions: 1
  vnodes: 16
  request_timeout: 1s
  gossip_interval: 430ms
  suspect_after: 1450ms
  dead_after: 3850ms
  reconnect_after: 375ms
  hedge_after: 390ms
  handoff_interval: 3900ms
  anti_entropy_interval: 3750ms
  read_repair: false
  scan: cluster
  restart_after_halt: 295ms
  store:
    sync: interval
    sync_interval: 300ms
    log_segment: 64KiB
    memtable: 1KiB
    table: 512
    block: 128
    cache: 0
  fixed_limits: {compaction_piece: 1KiB, manifest: 1KiB}
  founders: 6
clients:
  - name: a
    count: 6
    key_prefix: "gf:"
    keys: 12
    context: last
    half_close: true
    retries: 2
    mix: {incr: 6, multi: 1, reset: 1, remove: 1, get: 2}
    failover: true
    think_time: {low: 5ms, high: 875ms}
    stop: 22s
  - name: b
    count: 6
    key_prefix: "gf:"
    keys: 12
    context: none
    mix: {incr: 6, multi: 1, reset: 1, remove: 1, get: 2}
    failover: false
    think_time: {low: 5ms, high: 875ms}
    stop: 22s
  - name: busy
    count: 3
    node: any
    key_prefix: busy
    keys: 150
    value_size: 120
    values: random
    mix: {set: 6, get: 2, remove: 1}
    think_time: {low: 170ms}
    stop: 22s
  - {name: walker, node: any, keys: 1, mix: {scan: 1, keys: 2}, think_time: {low: 550ms}, stop: 22s}
  - name: loader
    count: 10
    node: any
    key_prefix: loader
    keys: 200
    distribution: fresh
    value_size: 400
    mix: {set: 1}
    think_time: {low: 5ms}
    stop: 3500ms
  - name: sessions
    count: 3
    node: any
    key_prefix: sessions
    keys: 20
    value_size: 200
    ttl: 500ms
    mix: {set: 4, expire: 2, remove: 1}
    think_time: {low: 245ms}
    stop: 22s
network:
  connection_timeout: 11500ms
  link:
    latency: {low: 1ms, high: 80ms}
    messages:
      - kinds: "put put_reply write write_reply read read_reply"
        latency: {kind: pareto, low: 18500us, high: 20s, shape_hundredths: 100}
disk: {write_latency: {low: 50us, high: 17500us}, unsynced: lost}
faults:
  - {at: 750ms, for: 3500ms, kind: crash, nodes: n2}
  - at: 2800ms
    kind: disk
    nodes: marked
    for: 1950ms
    disk: {sync_latency: {low: 950ms}}
    when: {mark: map_learnt}
  - {at: 3800ms, kind: reweigh, nodes: all}
  - at: 3825ms
    kind: disk
    nodes: marked
    for: 1850ms
    disk: {sync_latency: {low: 700ms}}
    when: {mark: map_learnt}
  - {at: 4s, when: {mark: hint_removed, occurrence: 3}, kind: cut, from: marked, to: all}
  - {at: 4500ms, when: {mark: tree_fetched_whole, delay: 105ms}, kind: cut, from: marked, to: all}
  - at: 4565ms
    kind: disk
    nodes: marked
    for: 355ms
    disk: {refusal: 1/1}
    when: {mark: map_learnt}
  - {at: 5s, when: {mark: expiry_cutoff_passed}, kind: clock_step, nodes: marked, by: -3s}
  - at: 5500ms
    for: 10s
    kind: disk
    nodes: random
    disk: {capacity: 48KiB, reports_free_space: true}
  - {at: 6330ms, kind: crash, nodes: marked, for: 285ms, how: power, when: {mark: map_synced}}
  - at: 6510ms
    kind: partition
    groups: [marked, rest]
    for: 265ms
    when: {mark: paxos_map_chosen}
  - {at: 6635ms, kind: join, nodes: n7}
  - {at: 8110ms, kind: replace, from: n3, to: n7}
  - {at: 10990ms, kind: leave, nodes: n5}
  - {at: 15965ms, kind: crash, nodes: n5, for: 115ms, how: power}
  - {at: 16015ms, kind: link, from: "n2 n3", to: n3, for: 5s, link: {latency: {low: 365ms}}}
  - {at: 16045ms, kind: crash, nodes: all, for: 950ms, how: power}
  - {at: 16170ms, kind: crash, nodes: "n1 n4", for: 550ms, how: power}
  - {at: 16250ms, kind: crash, nodes: n2, for: 195ms, how: kill}
  - {at: 16495ms, kind: crash, nodes: n5, for: 95ms, how: power}
  - {at: 16865ms, kind: crash, nodes: n1, for: 550ms, how: power}
  - {at: 17s, kind: clock_step, nodes: n2, by: -6900000ms}
  - {at: 17035ms, kind: clock_drift, nodes: n7, for: 700ms, drift_per_million: -2000}
  - {at: 17380ms, kind: datacentre_outage, for: 1350ms, how: power, datacentre: east}
  - {at: 17535ms, kind: crash, nodes: n4, for: 750ms, how: power}
  - {at: 17675ms, kind: partition, groups: [rest, n5], for: 290ms}
  - {at: 17890ms, kind: partition, groups: [n5, rest], for: 290ms, one_way: true}
  - {at: 17960ms, kind: clock_step, nodes: n2, by: 1900ms}
  - {at: 18065ms, kind: partition, groups: [n6, rest], for: 1200ms}
  - {at: 18355ms, kind: crash, nodes: all, for: 395ms, how: power}
  - {at: 18455ms, kind: crash, nodes: n2, for: 400ms, how: kill}
  - {at: 18515ms, kind: partition, groups: [rest, n1], for: 230ms}
  - {at: 18575ms, kind: crash, nodes: n5, for: 500ms, how: power}
  - {at: 18690ms, kind: datacentre_outage, for: 1800ms, how: kill, datacentre: west}
  - {at: 18735ms, kind: crash, nodes: n1, for: 1150ms, how: power}
  - {at: 18745ms, kind: crash, nodes: n2, for: 60ms, how: power}
  - {at: 18935ms, kind: audit}
  - {at: 18975ms, kind: partition, groups: [rest, n3], for: 500ms, one_way: true}
  - {at: 19110ms, kind: crash, nodes: n2, for: 60ms, how: power}
  - {at: 19155ms, kind: checkpoint, nodes: all}
  - {at: 19640ms, kind: partition, groups: [n2, rest], for: 320ms}
  - {at: 19745ms, kind: crash, nodes: n4, for: 60ms, how: power}
  - {at: 19815ms, kind: crash, nodes: n5, for: 850ms, how: power}
  - {at: 19825ms, kind: crash, nodes: "n1 n4", for: 1750ms, how: power}
  - {at: 19825ms, kind: crash, nodes: n6, for: 480ms, how: power}
  - {at: 19925ms, kind: partition, groups: [n5, n6], for: 1850ms}
  - {at: 20145ms, kind: crash, nodes: n4, for: 470ms, how: power}
  - {at: 20190ms, kind: crash, nodes: all, for: 1950ms, how: power}
  - {at: 20365ms, kind: crash, nodes: "n3 n1", for: 1600ms, how: power}
  - {at: 20780ms, kind: crash, nodes: n1, for: 75ms, how: power}
  - {at: 20810ms, kind: clock_step, nodes: all, by: -1600000ms}
  - {at: 20940ms, kind: crash, nodes: "n5 n3", for: 305ms, how: power}
  - {at: 21040ms, kind: crash, nodes: all, for: 95ms, how: power}
  - {at: 21395ms, kind: crash, nodes: n3, for: 245ms, how: power}
  - {at: 22s, kind: audit}
duration: 24s
converge_within: 120s
expect: {progress_suffices: true, activity: off}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
  - {figure: disk_errors, at_least: 1}
