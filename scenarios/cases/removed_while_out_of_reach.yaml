# n1 runs, but has not linked again when its removal ends. A write that began under the map before
# needs it, and may fail.
name: removed_while_out_of_reach
seed_offset: 731384
cluster:
  nodes: 3
  keyspace: {n: 2, r: 2, w: 2, dw: 0, pr: 0, pw: 0, sloppy: false, strict: false}
  partitions: 2
  vnodes: 4
  request_timeout: 200ms
  gossip_interval: 87ms
  suspect_after: 250ms
  dead_after: 560ms
  reconnect_after: 21ms
  hedge_after: 28ms
  handoff_interval: 370ms
  anti_entropy_interval: 380ms
  read_repair: true
  dbsize: cluster
  restart_after_halt: 210ms
  store: {sync: always, sync_interval: 410ms, log_segment: 64KiB, table: 8KiB}
  founders: 2
clients:
  - name: a
    count: 2
    key_prefix: "dj:"
    keys: 12
    context: last
    timeout: 51ms
    retries: 2
    mix: {set: 6, get: 2, remove: 1}
    failover: false
    think_time: {low: 1ms, high: 167ms}
    stop: 7s
  - name: b
    count: 2
    key_prefix: "dj:"
    keys: 12
    context: last
    mix: {set: 6, get: 2, remove: 1}
    failover: false
    think_time: {low: 1ms, high: 167ms}
    stop: 7s
  - name: side
    count: 2
    node: any
    key_prefix: side
    keys: 100
    distribution: fresh
    mix: {set: 4, remove: 1, get: 2}
    think_time: {low: 220ms}
    stop: 7s
  - name: bulk
    count: 2
    node: any
    key_prefix: bulk
    keys: 6
    value_size: 24KiB
    mix: {set: 1, get: 2}
    think_time: {low: 270ms}
    stop: 7s
  - name: sessions
    count: 3
    node: any
    key_prefix: sessions
    keys: 20
    value_size: 200
    ttl: 380ms
    mix: {set: 4, expire: 2, remove: 1}
    think_time: {low: 82ms}
    stop: 7s
network:
  connection_timeout: 800ms
  link:
    latency: {low: 6600us}
    messages:
      - {kinds: write, latency: {kind: pareto, low: 4300us, high: 4s, shape_hundredths: 100}}
disk: {read_latency: {low: 50us, high: 3300us}, unsynced: lost}
faults:
  - {at: 853ms, kind: leave, nodes: n1}
  - {at: 1s, when: {mark: expiry_cutoff_passed}, kind: clock_step, nodes: marked, by: -3s}
  - {at: 1100ms, for: 3100ms, kind: crash, nodes: random}
  - {at: 1677ms, kind: audit, operation: set}
  - {at: 1681ms, kind: partition, groups: [n2, rest], for: 33ms}
  - {at: 1694ms, kind: partition, groups: [n2, n1], for: 390ms, one_way: true}
  - {at: 1779ms, kind: link, to: n1, from: all, for: 14ms, link: {latency: {low: 350ms}}}
  - {at: 1876ms, kind: partition, groups: [rest, "n2 n1"], for: 180ms, one_way: true}
  - at: 2019ms
    kind: link
    to: n1
    from: n2
    for: 38ms
    one_way: true
    link: {latency: {low: 280ms}}
  - at: 2127ms
    kind: link
    from: n2
    to: n1
    for: 33ms
    one_way: true
    link: {latency: {low: 300ms}}
  - {at: 2178ms, kind: partition, groups: [n1, rest], for: 64ms}
  - {at: 2386ms, kind: crash, nodes: random, for: 2300ms, how: power}
  - {at: 2397ms, kind: link, from: n2, to: all, for: 670ms, link: {latency: {low: 68ms}}}
  - {at: 2608ms, kind: link, to: n2, from: n1, for: 350ms, link: {latency: {low: 48ms}}}
  - {at: 2623ms, kind: partition, groups: [rest, n1], for: 220ms}
  - {at: 2805ms, kind: link, to: n2, from: all, for: 120ms, link: {latency: {low: 170ms}}}
  - {at: 2829ms, kind: join, nodes: n3}
  - {at: 5267ms, kind: disk_wipe, nodes: n1, for: 85ms}
  - at: 5378ms
    kind: link
    from: n1
    to: n2
    for: 250ms
    one_way: true
    link: {latency: {low: 310ms}}
  - {at: 5384ms, kind: partition, groups: [n1, rest], for: 60ms}
  - {at: 5432ms, kind: partition, groups: [n1, rest], for: 170ms}
  - {at: 5447ms, kind: partition, groups: [n1, rest], for: 23ms}
  - {at: 5508ms, kind: partition, groups: [n1, n2], for: 300ms}
  - at: 5697ms
    kind: link
    from: n2
    to: all
    for: 20ms
    one_way: true
    link: {latency: {low: 140ms}}
  - {at: 5736ms, kind: disk_wipe, nodes: n1, for: 110ms}
  - {at: 5834ms, kind: link, from: n1, to: all, for: 280ms, link: {latency: {low: 25ms}}}
  - {at: 5883ms, kind: disk_wipe, nodes: n1, for: 17ms}
  - {at: 5933ms, kind: link, from: n1, to: all, for: 90ms, link: {latency: {low: 570ms}}}
  - at: 6001ms
    kind: link
    to: n3
    from: all
    for: 1400ms
    one_way: true
    link: {latency: {low: 130ms}}
  - {at: 6021ms, kind: link, from: n2, to: n1, for: 69ms, link: {latency: {low: 110ms}}}
  - {at: 6047ms, kind: link, to: n1, from: n2, for: 95ms, link: {latency: {low: 520ms}}}
  - {at: 6048ms, kind: link, from: "n1 n2", to: n2, for: 23ms, link: {latency: {low: 93ms}}}
  - {at: 6188ms, kind: link, to: n2, from: all, for: 130ms, link: {latency: {low: 110ms}}}
  - {at: 6278ms, kind: link, from: n2, to: all, for: 17ms, link: {latency: {low: 540ms}}}
  - {at: 7s, kind: audit}
duration: 7401ms
converge_within: 202800ms
expect: {activity: off}
