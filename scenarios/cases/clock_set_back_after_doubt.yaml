# A node starts with its clock set back, after a write in a strict keyspace has ended in doubt. Its
# timestamps must not go back.
name: clock_set_back_after_doubt
seed_offset: 453084
cluster:
  nodes: 4
  keyspace: {n: 3, r: 1, w: 3, dw: 1, pr: 0, pw: 0, sloppy: false, strict: true, siblings: error}
  keyspaces:
    - name: second
      prefix: "cc:1"
      n: 2
      r: 2
      w: 2
      dw: 0
      pr: 0
      pw: 0
      sloppy: false
      strict: true
  partitions: 2
  vnodes: 1
  request_timeout: 200ms
  gossip_interval: 95ms
  suspect_after: 170ms
  dead_after: 360ms
  reconnect_after: 14ms
  hedge_after: 80ms
  handoff_interval: 150ms
  anti_entropy_interval: 460ms
  read_repair: false
  scan: cluster
  dbsize: cluster
  restart_after_halt: 140ms
  store:
    sync: always
    sync_interval: 1200ms
    log_segment: 16KiB
    table: 1KiB
    block: 512
    memtable: 1KiB
    cache: 1KiB
  limits: {inline_value: 64}
clients:
  - name: a
    count: 4
    key_prefix: "cc:"
    keys: 4
    context: fresh
    timeout: 170ms
    mix: {set: 5, get: 4, remove: 1}
    failover: false
    think_time: {low: 1ms, high: 463ms}
    stop: 7800ms
  - name: b
    count: 4
    key_prefix: "cc:"
    keys: 4
    context: last
    retries: 2
    request: {w: 1}
    mix: {set: 5, get: 4, remove: 1}
    failover: false
    think_time: {low: 1ms, high: 463ms}
    stop: 7800ms
  - name: large
    count: 3
    node: any
    key_prefix: large
    keys: 30
    value_size: 200
    values: random
    mix: {set: 6, get: 3, remove: 1}
    think_time: {low: 30ms}
    stop: 7800ms
  - name: side
    count: 2
    node: any
    key_prefix: side
    keys: 100
    distribution: fresh
    mix: {set: 4, remove: 1, get: 2}
    think_time: {low: 73ms}
    stop: 7800ms
network: {connection_timeout: 2s, link: {latency: {low: 200us, high: 17ms}}}
disk:
  write_latency: {low: 100us, high: 2800us}
  sync_latency: {low: 1ms, high: 31ms}
  unsynced: drawn
faults:
  - {at: 1161ms, kind: stop, nodes: marked, for: 290ms, when: {mark: read_hedged}}
  - {at: 1315ms, kind: slow, nodes: n4, for: 120ms, step_cost: {low: 1300us}}
  - {at: 1603ms, kind: disk, nodes: n2, for: 390ms, disk: {bit_rot: 1/8}}
  - {at: 1611ms, kind: flap, to: n2, from: all, for: 36ms, one_way: true, period: 45ms}
  - {at: 1684ms, kind: disk, nodes: n2, for: 62ms, disk: {bit_rot: 1/8}}
  - {at: 1761ms, kind: slow, nodes: n2, for: 93ms, step_cost: {low: 7600us}}
  - {at: 1863ms, kind: partition, groups: [n2, n3], for: 94ms}
  - {at: 1892ms, kind: slow, nodes: n1, for: 13ms, step_cost: {low: 15ms}}
  - {at: 2131ms, kind: stop, nodes: marked, for: 19ms, when: {mark: read_hedged}}
  - {at: 2163ms, kind: disk, nodes: n2, for: 24ms, disk: {bit_rot: 1/8}}
  - {at: 2253ms, kind: crash, nodes: n2, for: 21ms, how: power, when: {mark: values_relocated}}
  - {at: 2284ms, kind: disk, nodes: n3, for: 18ms, disk: {sync_latency: {low: 370ms}}}
  - {at: 2367ms, kind: partition, groups: [n3, n1], for: 160ms}
  - {at: 2540ms, kind: clock_freeze, nodes: n4, for: 56ms}
  - {at: 2633ms, kind: flap, to: n4, from: n1, for: 75ms, period: 61ms}
  - {at: 2758ms, kind: slow, nodes: n1, for: 61ms, step_cost: {low: 2700us}}
  - {at: 2814ms, kind: disk, nodes: n1, for: 180ms, disk: {write_latency: {low: 39ms}}}
  - {at: 2836ms, kind: audit, operation: set}
  - at: 2957ms
    kind: disk
    nodes: all
    for: 130ms
    disk: {refusal: 1/1}
    when: {mark: read_repairs_first}
  - {at: 2990ms, kind: partition, groups: [n3, rest], for: 340ms}
  - {at: 3347ms, kind: flap, to: n4, from: n1, for: 37ms, one_way: true, period: 58ms}
  - {at: 3403ms, kind: crash, nodes: all, for: 160ms, how: power}
  - {at: 3640ms, kind: crash, nodes: n2, for: 15ms, how: kill}
  - {at: 3657ms, kind: slow, nodes: n4, for: 40ms, step_cost: {low: 1600us}}
  - {at: 4070ms, kind: slow, nodes: n3, for: 23ms, step_cost: {low: 2900us}}
  - {at: 4093ms, kind: partition, groups: [rest, n2], for: 250ms, one_way: true}
  - {at: 4095ms, kind: slow, nodes: n2, for: 370ms, step_cost: {low: 12ms}}
  - {at: 4332ms, kind: disk, nodes: "n4 n3", for: 24ms, disk: {write_latency: {low: 64ms}}}
  - {at: 4352ms, kind: disk, nodes: n2, for: 41ms, disk: {write_latency: {low: 32ms}}}
  - {at: 4406ms, kind: cut, from: marked, to: all, when: {mark: read_repairs_first}}
  - {at: 4458ms, kind: slow, nodes: "n1 n2", for: 62ms, step_cost: {low: 13ms}}
  - {at: 4600ms, kind: disk, nodes: n2, for: 260ms, disk: {bit_rot: 1/8}}
  - {at: 4669ms, kind: crash, nodes: n1, for: 380ms, how: power}
  - {at: 4811ms, kind: partition, groups: [rest, n2], for: 13ms}
  - {at: 4840ms, kind: flap, from: n1, to: all, for: 34ms, one_way: true, period: 97ms}
  - {at: 5011ms, kind: flap, to: n3, from: n4, for: 13ms, period: 50ms}
  - {at: 5124ms, kind: slow, nodes: n2, for: 24ms, step_cost: {low: 12ms}}
  - at: 5252ms
    kind: disk
    nodes: all
    for: 190ms
    disk: {refusal: 1/1}
    when: {mark: read_repairs_first}
  - {at: 5350ms, kind: disk, nodes: all, for: 26ms, disk: {sync_latency: {low: 71ms}}}
  - {at: 5664ms, kind: clock_step, nodes: all, by: -1s}
  - {at: 5669ms, kind: slow, nodes: n3, for: 280ms, step_cost: {low: 11ms}}
  - {at: 5994ms, kind: partition, groups: [rest, n4], for: 22ms, one_way: true}
  - {at: 6039ms, kind: flap, from: "n3 n1", to: n1, for: 41ms, period: 44ms}
  - {at: 6450ms, kind: stop, nodes: marked, for: 300ms, when: {mark: write_forwarded}}
  - {at: 6821ms, kind: partition, groups: [rest, n1], for: 58ms}
  - {at: 6963ms, kind: slow, nodes: n1, for: 72ms, step_cost: {low: 14ms}}
  - {at: 7076ms, kind: bit_rot, nodes: n2, files: table, bits: 8}
  - {at: 7199ms, kind: clock_step, nodes: n3, by: 2800ms}
  - {at: 7199ms, kind: stop, nodes: marked, for: 14ms, when: {mark: read_hedged}}
  - {at: 7243ms, kind: crash, nodes: all, for: 30ms, how: power}
  - {at: 7263ms, kind: partition, groups: [rest, "n2 n3"], for: 140ms, one_way: true}
  - {at: 7408ms, kind: disk, nodes: n3, for: 92ms, disk: {write_latency: {low: 220ms}}}
  - {at: 7545ms, kind: partition, groups: [n3, n4], for: 93ms}
  - {at: 7586ms, kind: crash, nodes: n3, for: 330ms, how: power}
  - {at: 7594ms, kind: slow, nodes: n4, for: 35ms, step_cost: {low: 11ms}}
  - {at: 7800ms, kind: audit}
  - {at: 8200ms, kind: tolerable_loss, for: 50ms}
  - {at: 8600ms, kind: audit}
duration: 9s
converge_within: 207600ms
expect: {activity: off}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
  - {figure: disk_errors, at_least: 1}
