# Made by dunlin-sim shrink from scenarios/drawn/unlucky_node.yaml, seed 13864. It failed by
# lost_writes: write #1 to other:0 was acknowledged at 1.203750 s and is gone, and nothing
# superseded it
name: idle_leaver_keeps_a_hint
duration: 1810ms
converge_within: 120s
cluster:
  nodes: 3
  founders: 3
  keyspace: {n: 2, r: 1, w: 1, dw: 0, sloppy: true, strict: false}
  keyspaces: []
  partitions: 1
  request_timeout: 201ms
  gossip_interval: 81ms
  suspect_after: 319ms
  dead_after: 325ms
  handoff_interval: 356ms
  anti_entropy_interval: 30s
  read_repair: false
  store: {sync: interval, sync_interval: 200ms, log_segment: 16KiB}
  limits: {}
  node_settings:
    - {nodes: n1, clock: {offset: 2063ms}}
network: {link: {latency: {low: 300us}}}
clients:
  - {name: loyal, count: 1, key_prefix: "other:"}
operations:
  - {at: 1200ms, client: loyal1, put: "other:0"}
faults:
  - {at: 1430ms, kind: crash, nodes: n1, for: 390ms, how: kill}
  - {at: 355ms, kind: partition, for: 1270ms, groups: ["n1 n2 loyal1", n3]}
  - {at: 95ms, kind: partition, for: 1100ms, groups: ["n1 loyal1", "n2 n3"]}
  - {at: 1160ms, kind: leave, nodes: n1}
  - {at: 50ms, kind: keyspaces, cluster: {keyspace: {n: 1, r: 1, w: 1}}}
expect: {activity: measured}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 1ms}
  unsynced: lost
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: hints_stored, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
