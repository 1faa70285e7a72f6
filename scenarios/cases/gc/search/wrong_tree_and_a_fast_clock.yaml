# A value has expired only by the coordinator's clock, which is ahead. Its absence from a wrong
# tree must be verified all the same, before the sound copy is removed (expiry).
# proof: engine/node/replica/gc/expiry.c
# - known, expiry_slowest_living_clock(node)
# + known, node->wall
name: wrong_tree_and_a_fast_clock
seed_offset: 837759
cluster:
  nodes: 3
  keyspace:
    n: 2
    r: 2
    w: 2
    dw: 0
    pr: 0
    pw: 0
    sloppy: true
    strict: false
    atomicity: best_effort
  partitions: 1
  vnodes: 16
  request_timeout: 400ms
  gossip_interval: 140ms
  suspect_after: 500ms
  dead_after: 640ms
  reconnect_after: 54ms
  hedge_after: 40ms
  handoff_interval: 1340ms
  anti_entropy_interval: 540ms
  read_repair: true
  restart_after_halt: 600ms
  store: {sync: interval, sync_interval: 2s, log_segment: 64KiB}
  node_settings:
    - {nodes: n1, clock: {offset: 11s}}
    - {nodes: all, old_program: true}
  step_cost: 5us
  work_cost: {entry: 0, kibibyte: 0, socket: 0}
  flow_control: false
  forms_first: false
  limits: {repair_rate: 64MiB}
clients:
  - name: a
    count: 3
    key_prefix: "ba:"
    keys: 60
    context: last
    timeout: 3600ms
    distribution: zipf
    mix: {set: 3, expire: 4, persist: 1, getex: 2, get: 2, pttl: 1}
    failover: false
    think_time: {low: 2ms, high: 754ms}
    ttl: 1420ms
    stop: 6800ms
  - name: b
    count: 3
    key_prefix: "ba:"
    keys: 60
    context: last
    timeout: 8600ms
    distribution: zipf
    mix: {set: 3, expire: 4, persist: 1, getex: 2, get: 2, pttl: 1}
    failover: false
    think_time: {low: 2ms, high: 754ms}
    ttl: 1500ms
    stop: 6800ms
  - name: side
    count: 2
    node: any
    key_prefix: side
    keys: 100
    distribution: fresh
    mix: {set: 4, remove: 1, get: 2}
    think_time: {low: 140ms}
    stop: 6800ms
  - name: walker
    node: any
    keys: 1
    mix: {scan: 1, keys: 2}
    think_time: {low: 150ms}
    stop: 6800ms
network: {connection_timeout: 1020ms, link: {latency: {low: 3600us}}, host_bandwidth: 0}
faults:
  - {at: 668ms, kind: flap, from: n2, to: all, for: 780ms, one_way: true, period: 94ms}
  - {at: 740ms, kind: clock_drift, nodes: n2, for: 400ms, drift_per_million: 2000}
  - {at: 768ms, kind: pause, nodes: all, for: 620ms, when: {mark: write_meets_newer}}
  - {at: 840ms, kind: flap, to: n3, from: all, for: 174ms, one_way: true, period: 42ms}
  - at: 900ms
    kind: partition
    groups: [marked, rest]
    for: 440ms
    when: {mark: write_floor_known, delay: 3400us}
  - {at: 900ms, kind: pause, nodes: all, for: 46ms, when: {mark: write_meets_newer}}
  - {at: 1300ms, kind: flap, from: "n1 n3", to: n2, for: 78ms, one_way: true, period: 300ms}
  - {at: 1400ms, for: 78ms, kind: upgrade, nodes: all}
  - {at: 1628ms, kind: audit, operation: persist}
  - {at: 1872ms, kind: flap, to: "n2 n1", from: all, for: 34ms, one_way: true, period: 118ms}
  - at: 1908ms
    kind: partition
    groups: [marked, rest]
    for: 88ms
    when: {mark: update_changes_nothing, delay: 460us}
  - {at: 1978ms, kind: clock_step, nodes: n3, by: 52s}
  - at: 2180ms
    kind: pause
    nodes: marked
    for: 300ms
    when: {mark: write_floor_known, delay: 90ms}
  - {at: 2344ms, kind: stop, nodes: marked, for: 28ms, when: {mark: write_forwarded}}
  - {at: 2406ms, kind: cut, from: marked, to: all, when: {mark: read_repairs_first}}
  - {at: 2500ms, kind: raise_version}
  - {at: 2662ms, kind: flap, to: n3, from: n1, for: 108ms, period: 280ms}
  - {at: 3198ms, kind: flap, from: n3, to: all, for: 40ms, one_way: true, period: 134ms}
  - at: 3300ms
    kind: crash
    nodes: marked
    for: 126ms
    how: power
    when: {mark: scrub_ended, delay: 9400us}
  - at: 3372ms
    kind: crash
    nodes: marked
    for: 58ms
    how: power
    when: {mark: partition_out_of_sync, delay: 126ms}
  - {at: 4052ms, kind: flap, from: n2, to: all, for: 340ms, period: 148ms}
  - {at: 4788ms, kind: flap, from: n2, to: all, for: 56ms, one_way: true, period: 176ms}
  - at: 4918ms
    kind: crash
    nodes: marked
    for: 300ms
    how: power
    when: {mark: hint_stored, delay: 100ms}
  - at: 5012ms
    kind: crash
    nodes: marked
    for: 130ms
    how: power
    when: {mark: hint_stored, delay: 100ms}
  - {at: 5156ms, kind: cut, to: all, from: marked, when: {mark: read_repairs_first}}
  - {at: 5262ms, kind: flap, to: "n3 n2", from: all, for: 260ms, period: 100ms}
  - {at: 5272ms, kind: raise_version}
  - {at: 5308ms, kind: flap, to: n1, from: all, for: 28ms, one_way: true, period: 104ms}
  - {at: 5482ms, kind: flap, from: n3, to: n1, for: 30ms, period: 86ms}
  - {at: 5482ms, kind: flap, to: n1, from: n2, for: 400ms, period: 48ms}
  - {at: 5554ms, kind: flap, from: n1, to: n3, for: 124ms, period: 142ms}
  - {at: 5690ms, kind: clock_step, nodes: n1, by: 3400ms}
  - {at: 5836ms, kind: pause, nodes: all, for: 94ms, when: {mark: write_meets_newer}}
  - {at: 5940ms, kind: flap, from: n1, to: n2, for: 42ms, period: 280ms}
  - {at: 6244ms, kind: flap, to: n3, from: n2, for: 200ms, period: 116ms}
  - {at: 6352ms, kind: wrong_tree, nodes: n2, for: 2s}
  - at: 6430ms
    kind: disk
    nodes: all
    for: 26ms
    disk: {refusal: 1/1}
    when: {mark: read_repairs_first}
  - {at: 6608ms, kind: pause, nodes: all, for: 28ms, when: {mark: write_meets_newer}}
  - {at: 6800ms, kind: audit}
  - {at: 7600ms, kind: tolerable_loss, for: 100ms}
  - {at: 8400ms, kind: audit}
duration: 9200ms
converge_within: 260400ms
expect: {activity: off}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: hints_stored, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
