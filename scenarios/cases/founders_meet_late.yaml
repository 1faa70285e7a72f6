# A network partition keeps n1 from the other founders at first. A read that comes just after they
# have linked must wait for the map that is on its way.
name: founders_meet_late
duration: 6769680us
converge_within: 203400ms
seed_offset: 83342
cluster:
  clock_bound: 0
  nodes: 5
  keyspace: {n: 1, r: 1, w: 1, dw: 0, pr: 1, pw: 0, sloppy: true, strict: false}
  partitions: 2
  vnodes: 16
  placement: ring
  request_timeout: 390ms
  gossip_interval: 100ms
  suspect_after: 330ms
  dead_after: 1700ms
  reconnect_after: 80ms
  handoff_interval: 92ms
  anti_entropy_interval: 390ms
  read_repair: false
  scan: cluster
  dbsize: cluster
  restart_after_halt: 1200ms
  store: {sync: always, sync_interval: 640ms, log_segment: 64KiB}
  node_settings:
    - {nodes: n3, weight: 2}
  auto_commit_after: 450ms
  founders: 3
network: {connection_timeout: 4800ms}
disk:
  sync_latency: {low: 62ms}
  write_latency: {low: 3800us}
  unsynced: lost
  read_latency: {low: 100us}
clients:
  - {name: a, count: 6, key_prefix: "wc:", keys: 20, context: fresh}
  - {name: b, count: 6, key_prefix: "wc:", keys: 20, context: none, request: {w: 1}}
  - {name: flow, count: 3, key_prefix: "wc:f", keys: 200}
operations:
  - {at: 2146286324ns, client: flow1, node: n3, set: "wc:f19", size: 16}
  - {at: 2515422890ns, client: flow1, node: n3, set: "wc:f21", size: 16}
  - {at: 2682442125ns, client: flow1, node: n3, set: "wc:f24", size: 16}
  - {at: 3465659956ns, client: flow1, node: n3, set: "wc:f27", size: 16}
  - {at: 4089167301ns, client: flow1, node: n3, set: "wc:f45", size: 16}
  - {at: 4209992562ns, client: flow1, node: n3, set: "wc:f48", size: 16}
  - {at: 5205134100ns, client: flow1, node: n3, set: "wc:f53", size: 16}
  - {at: 5433206431ns, client: flow1, node: n3, set: "wc:f57", size: 16}
faults:
  - {at: 8020us, kind: crash, nodes: n1, for: 2504ms, how: power}
  - {at: 8960us, kind: plan_leave, nodes: n1, for: 3449780us}
  - {at: 15860us, kind: partition, for: 6013010us, groups: [n1, "n2 n3 n4 n5"]}
  - at: 19500us
    kind: crash
    nodes: marked
    for: 4136640us
    how: power
    when: {mark: entry_stored, delay: 1900us}
  - at: 3319ms
    kind: partition
    for: 12300us
    groups: [n2, n3]
    when: {mark: write_acknowledged_in_move, delay: 11ms}
  - {at: 3798740us, kind: crash, nodes: n1, for: 350ms, how: power}
  - {at: 3983630us, kind: audit, operation: set}
  - {at: 5750270us, kind: audit}
  - {at: 5807270us, kind: audit}
  - {at: 6029680us, kind: audit}
expect: {activity: off, marks: [sender_has_newer_map, change_confirmed]}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: restarts, at_least: 1}
