# A client sends WATCH just before its keyspace becomes linearizable, and EXEC just after. Nothing
# has changed the key, so EXEC rightly runs.
name: watch_as_a_keyspace_turns_linearizable
seed_offset: 496119
cluster:
  nodes: 6
  keyspace:
    linearizable: false
    n: 3
    r: 3
    w: 1
    dw: 1
    pr: 0
    pw: 0
    sloppy: false
    strict: false
    atomicity: best_effort
  partitions: 1
  vnodes: 16
  request_timeout: 1s
  gossip_interval: 235ms
  suspect_after: 1200ms
  dead_after: 1850ms
  hedge_after: 0
  handoff_interval: 2550ms
  anti_entropy_interval: 3s
  read_repair: true
  dbsize: cluster
  restart_after_halt: 1400ms
  store:
    sync: always
    sync_interval: 140ms
    log_segment: 16KiB
    memtable: 4KiB
    table: 1KiB
    block: 512
    cache: 1KiB
  node_settings:
    - {nodes: n1, clock: {offset: 370ms}}
  reconnect_after: 205ms
  scan: cluster
  founders: 3
clients:
  - name: a
    count: 3
    key_prefix: "oh:"
    keys: 60
    context: none
    timeout: 12500ms
    distribution: zipf
    mix: {cas: 3, set: 1, remove: 2, watch: 2, incr: 2, get: 5}
    failover: true
    think_time: {low: 5ms, high: 510ms}
    stop: 25s
  - name: b
    count: 3
    key_prefix: "oh:"
    keys: 60
    context: fresh
    timeout: 22500ms
    request: {r: 1}
    distribution: zipf
    mix: {cas: 3, set: 1, remove: 2, watch: 2, incr: 2, get: 5}
    failover: false
    think_time: {low: 5ms, high: 510ms}
    stop: 25s
  - name: side
    count: 2
    node: any
    key_prefix: side
    keys: 100
    distribution: fresh
    mix: {set: 4, remove: 1, get: 2}
    think_time: {low: 480ms}
    stop: 25s
  - {name: walker, node: any, keys: 1, mix: {scan: 1, keys: 2}, think_time: {low: 850ms}, stop: 25s}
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
network:
  connection_timeout: 3050ms
  link:
    latency: {low: 7ms}
    messages:
      - {kinds: write, latency: {kind: pareto, low: 65ms, high: 20s, shape_hundredths: 60}}
disk: {unsynced: lost, sync_latency: {low: 5ms, high: 135ms}}
faults:
  - {at: 3675ms, kind: reweigh, nodes: n1}
  - {at: 4s, when: {mark: hint_removed, occurrence: 3}, kind: cut, from: marked, to: all}
  - {at: 4500ms, for: 250ms, kind: disk_wipe, nodes: n2}
  - {at: 4500ms, when: {mark: tree_fetched_whole, delay: 50ms}, kind: cut, from: marked, to: all}
  - {at: 6135ms, kind: keyspaces, cluster: {keyspace: {linearizable: true, n: 3}}}
  - {at: 7465ms, kind: join, nodes: n6}
  - {at: 8735ms, kind: join, nodes: n6}
  - {at: 8740ms, kind: join, nodes: n5}
  - {at: 9235ms, kind: join, nodes: n4}
  - {at: 9565ms, kind: join, nodes: n4}
  - {at: 10760ms, kind: leave, nodes: "n1 n3"}
  - {at: 16200ms, kind: pause, nodes: all, for: 900ms, when: {mark: write_meets_newer}}
  - {at: 16445ms, kind: stop, nodes: n2, for: 85ms}
  - {at: 16565ms, kind: stop, nodes: n3, for: 95ms}
  - {at: 16940ms, kind: cut, from: random, to: all}
  - {at: 16975ms, kind: audit, operation: setnx}
  - {at: 16990ms, kind: cut, from: random, to: all}
  - {at: 17305ms, kind: partition, groups: [n1, n2], for: 1050ms, one_way: true}
  - {at: 18135ms, kind: stop, nodes: "n1 n3", for: 1250ms}
  - {at: 18365ms, kind: partition, groups: [rest, n1], for: 550ms, one_way: true}
  - {at: 19270ms, kind: stop, nodes: n3, for: 800ms}
  - {at: 19605ms, kind: stop, nodes: n3, for: 215ms}
  - {at: 19725ms, kind: partition, groups: [rest, n2], for: 245ms, one_way: true}
  - {at: 19795ms, kind: stop, nodes: marked, for: 105ms, when: {mark: read_hedged}}
  - {at: 20010ms, kind: cut, to: all, from: random}
  - {at: 20275ms, kind: stop, nodes: n2, for: 235ms}
  - {at: 20980ms, kind: cut, to: all, from: random}
  - {at: 21s, kind: disk, nodes: n1, for: 135ms, disk: {read_latency: {low: 360ms}}}
  - {at: 21150ms, kind: cut, from: marked, to: all, when: {mark: read_repairs_first}}
  - {at: 21275ms, kind: partition, groups: [n3, rest], for: 150ms}
  - {at: 21300ms, kind: partition, groups: [n1, rest], for: 190ms}
  - {at: 21690ms, kind: partition, groups: [rest, "n2 n3"], for: 420ms}
  - {at: 21860ms, kind: partition, groups: [n2, rest], for: 340ms, one_way: true}
  - {at: 22285ms, kind: cut, from: random, to: all}
  - {at: 22440ms, kind: disk, nodes: n2, for: 210ms, disk: {read_latency: {low: 500ms}}}
  - {at: 22560ms, kind: stop, nodes: n2, for: 800ms}
  - {at: 22600ms, kind: partition, groups: [rest, n1], for: 195ms}
  - at: 22630ms
    kind: crash
    nodes: marked
    for: 1500ms
    how: power
    when: {mark: hint_stored, delay: 250ms}
  - {at: 22745ms, kind: disk, nodes: all, for: 490ms, disk: {read_latency: {low: 110ms}}}
  - {at: 23090ms, kind: partition, groups: [n1, n2], for: 1100ms}
  - {at: 23755ms, kind: stop, nodes: marked, for: 90ms, when: {mark: write_forwarded}}
  - {at: 25s, kind: audit}
  - {at: 27s, kind: tolerable_loss, for: 250ms}
  - {at: 29s, kind: audit}
duration: 31s
converge_within: 6m
expect: {activity: off}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
