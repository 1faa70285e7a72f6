# Both replicas are destroyed, and return empty while the commit that gives n3 up is under way. n3
# takes a hint, the last copy of a write. Giving n3 up must count as the loss of that second copy.
name: hint_delivered_before_its_target_is_given_up
duration: 7678805071ns
converge_within: 8m
seed_offset: 455194
cluster:
  nodes: 4
  node_settings:
    - {nodes: all, datacentre: west}
    - {nodes: "n1 n3", datacentre: east}
  keyspace: {n: {east: 1, west: 1}, r: each, w: 2, dw: 0, pr: 0, pw: 0, sloppy: true, strict: false}
  partitions: 4
  vnodes: 16
  placement: ring
  request_timeout: 75ms
  gossip_interval: 180ms
  suspect_after: 2700ms
  dead_after: 340ms
  hedge_after: 9300us
  handoff_interval: 5s
  anti_entropy_interval: 1300ms
  read_repair: false
  restart_after_halt: 810ms
  store: {sync: never, sync_interval: 510ms, log_segment: 64KiB, cache: 128KiB}
network: {connection_timeout: 3900ms, link: {latency: {low: 9800us}}}
disk: {unsynced: lost, read_latency: {low: 34ms}, write_latency: {low: 1780ns}}
clients:
  - {name: b, count: 1, key_prefix: "at:", keys: 20, context: last}
  - {name: flow, count: 3, key_prefix: "at:f", keys: 200}
operations:
  - {at: 535289483ns, client: flow2, node: n2, set: "at:f115", size: 16}
  - {at: 597034466ns, client: flow3, node: n4, set: "at:f12", size: 560}
faults:
  - {at: 527805071ns, kind: lose, nodes: n3}
  - at: 664805071ns
    kind: crash
    nodes: "n1 n4"
    for: 39ms
    how: power
    when: {mark: write_acknowledged_by_hints, delay: 97us}
  - {at: 715505071ns, kind: backup, nodes: n1}
  - {at: 786745071ns, kind: disk_wipe, nodes: n2, for: 345ms}
  - {at: 786745071ns, kind: crash, nodes: "n1 n3 n4", for: 345ms}
  - {at: 1203745071ns, kind: audit}
  - {at: 1278805071ns, kind: lose, nodes: n4, when: {mark: paxos_promise_recovered}}
expect: {activity: off}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: hints_stored, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
  - {figure: writes_lost_excused, at_least: 1}
