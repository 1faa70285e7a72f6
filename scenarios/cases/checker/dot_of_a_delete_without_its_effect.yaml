# Three of four replicas lose a delete unsynced. A later write's context covers its tombstone, but
# not the value that it deleted. They still lack the delete then, so a read of two of them may miss
# it.
# proof: harness/judge/ledger/ledger_losses.c
# - && !holds_deleted(ledger, copy, change)
# unit test: claims_test
name: dot_of_a_delete_without_its_effect
seed_offset: 849502
cluster:
  nodes: 6
  node_settings:
    - {nodes: all, datacentre: west}
    - {nodes: "n1 n3", datacentre: east}
  keyspace: {n: 4, r: 2, w: 3, dw: 0, pr: 0, pw: 0, sloppy: false, strict: false}
  partitions: 2
  vnodes: 4
  request_timeout: 400ms
  gossip_interval: 144ms
  suspect_after: 300ms
  dead_after: 540ms
  hedge_after: 9ms
  handoff_interval: 920ms
  anti_entropy_interval: 1440ms
  read_repair: true
  restart_after_halt: 740ms
  store: {sync: never, sync_interval: 300ms, log_segment: 64KiB}
  reconnect_after: 74ms
  limits: {hints: 256, repair_rate: 64MiB}
  flow_control: true
  step_cost: 5us
  work_cost: {entry: 0, kibibyte: 0, socket: 0}
  forms_first: false
clients:
  - name: a
    count: 6
    key_prefix: "gy:"
    keys: 1
    context: last
    mix: {put: 6, read: 2, merge: 1, delete: 1}
    failover: false
    think_time: {low: 2ms, high: 312ms}
    stop: 8s
  - name: b
    count: 6
    key_prefix: "gy:"
    keys: 1
    context: fresh
    timeout: 22ms
    mix: {put: 6, read: 2, merge: 1, delete: 1}
    failover: true
    think_time: {low: 2ms, high: 312ms}
    stop: 8s
  - name: bulk
    count: 2
    node: any
    key_prefix: bulk
    keys: 6
    value_size: 24KiB
    mix: {set: 1, get: 2}
    think_time: {low: 460ms}
    stop: 8s
network: {connection_timeout: 4400ms, link: {latency: {low: 400us, high: 18ms}}, host_bandwidth: 0}
disk: {unsynced: lost, sync_latency: {low: 2ms, high: 20ms}}
expect: {sample_every: 260ms, activity: off}
faults:
  - {at: 908ms, kind: flap, to: n1, from: n5, for: 64ms, period: 132ms}
  - {at: 1146ms, kind: disk, nodes: n1, for: 740ms, disk: {sync_latency: {low: 1500ms}}}
  - {at: 1342ms, kind: datacentre_outage, for: 186ms, how: power, datacentre: west}
  - {at: 1418ms, kind: disk, nodes: n4, for: 186ms, disk: {write_latency: {low: 400ms}}}
  - at: 1484ms
    kind: link
    from: n4
    to: n2
    for: 340ms
    one_way: true
    link: {latency: {low: 260ms}}
  - {at: 1514ms, kind: datacentre_outage, for: 56ms, how: kill, datacentre: west}
  - {at: 1588ms, kind: flap, from: n4, to: n1, for: 182ms, period: 136ms}
  - {at: 1660ms, kind: link, to: n4, from: all, for: 108ms, link: {latency: {low: 240ms}}}
  - {at: 1780ms, kind: datacentre_outage, for: 62ms, how: kill, datacentre: east}
  - {at: 1882ms, kind: link, to: n5, from: all, for: 40ms, link: {latency: {low: 48ms}}}
  - at: 1932ms
    kind: link
    to: n2
    from: all
    for: 740ms
    one_way: true
    link: {latency: {low: 72ms}}
  - {at: 2028ms, kind: flap, to: "n1 n3", from: all, for: 46ms, one_way: true, period: 48ms}
  - at: 2066ms
    kind: link
    from: n3
    to: n1
    for: 360ms
    one_way: true
    link: {latency: {low: 200ms}}
  - {at: 2210ms, kind: link, to: n1, from: all, for: 36ms, link: {latency: {low: 640ms}}}
  - {at: 2320ms, kind: flap, from: n5, to: all, for: 420ms, period: 184ms}
  - {at: 2322ms, kind: link, to: "n6 n5", from: n4, for: 420ms, link: {latency: {low: 980ms}}}
  - {at: 2404ms, kind: datacentre_outage, for: 156ms, how: power, datacentre: west}
  - {at: 2438ms, kind: disk, nodes: n3, for: 580ms, disk: {capacity: 4KiB}}
  - {at: 2458ms, kind: disk, nodes: n4, for: 156ms, disk: {refusal: 1/2}}
  - at: 4690ms
    kind: link
    from: "n4 n3"
    to: all
    for: 280ms
    one_way: true
    link: {latency: {low: 1100ms}}
  - {at: 4742ms, kind: flap, to: n3, from: all, for: 720ms, period: 200ms}
  - {at: 5102ms, kind: link, to: n2, from: n1, for: 180ms, link: {latency: {low: 200ms}}}
  - {at: 5410ms, kind: link, to: n3, from: all, for: 152ms, link: {latency: {low: 320ms}}}
  - {at: 5446ms, kind: disk, nodes: n1, for: 118ms, disk: {write_latency: {low: 260ms}}}
  - {at: 6248ms, kind: flap, from: n4, to: n3, for: 140ms, period: 64ms}
  - {at: 6334ms, kind: link, to: n3, from: all, for: 600ms, link: {latency: {low: 80ms}}}
  - {at: 6404ms, kind: link, from: n6, to: all, for: 42ms, link: {latency: {low: 620ms}}}
  - {at: 6478ms, kind: flap, from: "n6 n3", to: n5, for: 660ms, period: 78ms}
  - {at: 6634ms, kind: flap, from: n4, to: all, for: 104ms, period: 70ms}
  - {at: 8s, kind: audit}
duration: 8800ms
converge_within: 266400ms
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: restarts, at_least: 1}
