# n3 is away from the start, so the other founders never learn whether the placement is balanced,
# and refuse keys whose owners depend on that. No answer may be demanded until all have met.
name: balanced_founders_have_not_all_met
duration: 4480ms
converge_within: 258s
seed_offset: 334850
cluster:
  nodes: 5
  node_settings:
    - {nodes: all, datacentre: west}
    - {nodes: "n1 n3", datacentre: east}
  keyspace:
    n: {east: 1, west: 3}
    r: each
    w: each
    dw: 1
    pr: 0
    pw: 0
    sloppy: true
    strict: false
  partitions: 2
  vnodes: 1
  placement: balanced
  request_timeout: 200ms
  gossip_interval: 180ms
  suspect_after: 600ms
  dead_after: 350ms
  handoff_interval: 260ms
  anti_entropy_interval: 1300ms
  read_repair: false
  restart_after_halt: 1400ms
  store: {sync: interval, sync_interval: 760ms, log_segment: 16KiB}
network: {connection_timeout: 430ms, link: {latency: {low: 920us}}}
disk:
  write_latency: {low: 1800us}
  sector: 4KiB
  read_latency: {low: 100us}
  sync_latency: {low: 1ms}
  unsynced: lost
clients:
  - {name: b, count: 1, key_prefix: "uw:", keys: 20, context: fresh, request: {w: 1}}
operations:
  - {at: 4460ms, client: b1, node: n1, read: "uw:8"}
faults:
  - {at: 10ms, kind: crash, nodes: n3, for: 1220ms, how: power}
  - {at: 1200ms, kind: crash, nodes: "n1 n2 n3 n4 n5", for: 100ms, how: power}
  - {at: 1200ms, kind: crash, nodes: "n3 n5", for: 3300ms, how: power}
expect: {activity: off}
reaches:
  - {figure: restarts, at_least: 1}
