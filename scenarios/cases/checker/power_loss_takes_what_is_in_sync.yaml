# With sync: never, a power loss took a node's note that it was in sync, and the oracle demanded
# its reads at once.
# proof: harness/judge/truth/truth_disks.c
# - history->scenario->cluster.node.store.sync == STORE_SYNC_NEVER
# + false
# proof: harness/judge/oracles/reachable_quorum.c
# - uptime->fault_at != 0 &&
# + false &&
name: power_loss_takes_what_is_in_sync
duration: 2730ms
converge_within: 396s
seed_offset: 889706
cluster:
  checks_strict: false
  nodes: 5
  node_settings:
    - {nodes: all, datacentre: west}
    - {nodes: "n1 n3", datacentre: east}
  keyspace:
    n: {east: 2, west: 2}
    r: each
    w: all
    dw: 0
    pr: 0
    pw: 0
    sloppy: false
    strict: true
  partitions: 4
  vnodes: 4
  placement: ring
  request_timeout: 240ms
  gossip_interval: 180ms
  suspect_after: 380ms
  dead_after: 510ms
  reconnect_after: 340ms
  hedge_after: 0
  handoff_interval: 100ms
  anti_entropy_interval: 3600ms
  read_repair: true
  restart_after_halt: 120ms
  store: {sync: never, sync_interval: 260ms, log_segment: 16KiB}
network: {connection_timeout: 1500ms, link: {latency: {low: 100us, high: 23ms}}}
disk:
  read_latency: {low: 3700us}
  unsynced: lost
  write_latency: {low: 50us}
  sync_latency: {low: 1ms}
clients:
  - {name: a, count: 6, key_prefix: "ft:", keys: 20, context: last}
  - {name: b, count: 6, timeout: 47ms, key_prefix: "ft:", keys: 20, context: fresh}
  - {name: flow, count: 5, key_prefix: "ft:f", keys: 100}
operations:
  - {at: 2500ms, client: flow5, node: n4, set: "ft:f44", size: 16}
faults:
  - {at: 200ms, kind: partition, for: 2400ms, groups: ["n2 n3 n5", "n1 n4"]}
  - at: 1830ms
    kind: crash
    nodes: "n1 n2 n3 n4 n5"
    for: 10ms
    how: power
    when: {mark: restarted, delay: 90us}
  - {at: 1800ms, kind: reweigh, nodes: "n2 n4"}
  - {at: 1960ms, kind: stop, nodes: "n4 n1", for: 10ms}
  - {at: 2720ms, kind: audit}
expect: {activity: off}
reaches:
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
