# n3 restarts while n5 relays one of its writes to n4. The reply of n4 reaches the new process,
# which must not count it for the quorum of another write.
name: relayed_reply_outlives_a_restart
seed_offset: 446856
cluster:
  nodes: 6
  node_settings:
    - {nodes: all, datacentre: west}
    - {nodes: "n1 n3", datacentre: east}
  keyspace:
    n: {east: 1, west: 3}
    r: local
    w: each
    dw: 0
    pr: 0
    pw: 0
    sloppy: false
    strict: true
    atomicity: best_effort
  partitions: 1
  vnodes: 1
  placement: ring
  request_timeout: 400ms
  gossip_interval: 144ms
  suspect_after: 460ms
  dead_after: 1460ms
  hedge_after: 20ms
  handoff_interval: 1360ms
  anti_entropy_interval: 680ms
  read_repair: true
  scan: cluster
  restart_after_halt: 220ms
  store:
    sync: always
    sync_interval: 68ms
    log_segment: 64KiB
    memtable: 2KiB
    table: 4KiB
    block: 256
    cache: 0
  reconnect_after: 56ms
clients:
  - name: a
    count: 6
    key_prefix: "qv:"
    keys: 60
    context: last
    timeout: 15200us
    distribution: zipf
    mix: {setnx: 5, setxx: 1, getset: 1, getdel: 2, get: 2}
    failover: true
    think_time: {low: 2ms, high: 694ms}
    stop: 15600ms
  - name: b
    count: 6
    key_prefix: "qv:"
    keys: 60
    context: last
    distribution: zipf
    mix: {setnx: 5, setxx: 1, getset: 1, getdel: 2, get: 2}
    failover: false
    think_time: {low: 2ms, high: 694ms}
    stop: 15600ms
  - name: side
    count: 2
    node: any
    key_prefix: side
    keys: 100
    distribution: fresh
    mix: {set: 4, remove: 1, get: 2}
    think_time: {low: 280ms}
    stop: 15600ms
  - name: loader
    count: 10
    node: any
    key_prefix: loader
    keys: 200
    distribution: fresh
    value_size: 400
    mix: {set: 1}
    think_time: {low: 2ms}
    stop: 1400ms
network:
  connection_timeout: 2600ms
  link:
    latency: {low: 400us, high: 18ms}
    messages:
      - {kinds: write, latency: {kind: pareto, low: 44ms, high: 8s, shape_hundredths: 100}}
disk: {unsynced: drawn, after_sync_error: shows, read_latency: {low: 200us, high: 17400us}}
faults:
  - {at: 300ms, for: 1400ms, kind: crash, nodes: n2}
  - {at: 1600ms, when: {mark: hint_removed, occurrence: 3}, kind: cut, from: marked, to: all}
  - {at: 1800ms, when: {mark: tree_fetched_whole, delay: 88ms}, kind: cut, from: marked, to: all}
  - {at: 6504ms, kind: stop, nodes: marked, for: 260ms, when: {mark: write_forwarded}}
  - {at: 6700ms, kind: slow, nodes: n2, for: 36ms, step_cost: {low: 6600us}}
  - at: 6812ms
    kind: crash
    nodes: marked
    for: 540ms
    how: power
    when: {mark: hint_stored, delay: 100ms}
  - {at: 6948ms, kind: slow, nodes: n1, for: 36ms, step_cost: {low: 19800us}}
  - {at: 6994ms, kind: pause, nodes: all, for: 50ms, when: {mark: write_meets_newer}}
  - {at: 7142ms, kind: slow, nodes: n6, for: 30ms, step_cost: {low: 24ms}}
  - {at: 7486ms, kind: link, from: "n5 n1", to: all, for: 2400ms, link: {latency: {low: 100ms}}}
  - {at: 7662ms, kind: link, to: all, from: all, for: 240ms, link: {loss: 1/16}}
  - {at: 7710ms, kind: link, to: n5, from: all, for: 38ms, one_way: true, link: {flip: 1/4}}
  - {at: 7874ms, kind: slow, nodes: "n4 n5", for: 260ms, step_cost: {low: 17800us}}
  - {at: 7878ms, kind: stop, nodes: n2, for: 220ms}
  - {at: 8108ms, kind: slow, nodes: "n6 n4", for: 340ms, step_cost: {low: 2600us}}
  - {at: 8118ms, kind: link, to: n4, from: n2, for: 100ms, one_way: true, link: {flip: 1/4}}
  - {at: 8388ms, kind: datacentre_outage, for: 380ms, how: power, datacentre: east}
  - {at: 9028ms, kind: disk, nodes: n4, for: 220ms, disk: {read_latency: {low: 90ms}}}
  - {at: 9214ms, kind: stop, nodes: n5, for: 116ms}
  - {at: 9346ms, kind: crash, nodes: n4, for: 200ms, how: power}
  - {at: 9352ms, kind: stop, nodes: marked, for: 36ms, when: {mark: read_hedged}}
  - {at: 9748ms, kind: link, from: all, to: all, for: 32ms, link: {loss: 1/16}}
  - {at: 10142ms, kind: link, from: n6, to: all, for: 174ms, one_way: true, link: {flip: 1/4}}
  - {at: 10382ms, kind: datacentre_outage, for: 40ms, how: power, datacentre: west}
  - {at: 10432ms, kind: link, from: all, to: all, for: 34ms, link: {loss: 1/16}}
  - {at: 10478ms, kind: pause, nodes: all, for: 28ms, when: {mark: write_meets_newer}}
  - {at: 10510ms, kind: link, from: n1, to: all, for: 42ms, link: {flip: 1/4}}
  - {at: 10974ms, kind: datacentre_outage, for: 58ms, how: power, datacentre: east}
  - {at: 11082ms, kind: stop, nodes: n5, for: 36ms}
  - {at: 11552ms, kind: slow, nodes: "n3 n2", for: 150ms, step_cost: {low: 2ms}}
  - {at: 11722ms, kind: datacentre_outage, for: 80ms, how: power, datacentre: east}
  - {at: 11948ms, kind: stop, nodes: marked, for: 46ms, when: {mark: write_forwarded}}
  - {at: 15600ms, kind: audit}
duration: 16400ms
converge_within: 261600ms
expect: {activity: off}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
