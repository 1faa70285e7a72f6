# Made by dunlin-sim shrink from scenarios/drawn/unlucky_node.yaml, seed 1107. It failed by
# convergence: the cluster did not converge within 120.000 s after the last fault: n2 keeps keys of
# partition 8 that are not its own any more
# proof: engine/cluster/map/cluster_map_change.c
# - draft.next_keyspace_count > 0 && moving < draft.partition_count
# + false
name: keyspaces_wait_for_a_newcomer
seed_offset: 2
duration: 98ms
converge_within: 120s
cluster:
  nodes: 4
  founders: 2
  keyspace: {n: 2, r: 1, w: 1, dw: 0, sloppy: true, strict: false}
  keyspaces:
    - {name: other, prefix: "other:", n: 2, r: 2, w: 1, dw: 0}
  partitions: 16
  request_timeout: 272ms
  gossip_interval: 82ms
  suspect_after: 210ms
  dead_after: 373ms
  handoff_interval: 475ms
  anti_entropy_interval: 201ms
  read_repair: true
  store: {sync: always, sync_interval: 200ms, log_segment: 16KiB}
  limits: {hints: 4KiB}
  node_settings:
    - {nodes: n1, clock: {offset: 178ms}}
network: {link: {latency: {low: 300us}}}
disk: {read_latency: {low: 50ms}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
clients:
  - {name: roaming, count: 1}
operations:
  - {at: 50ms, client: roaming1, set: k0}
faults:
  - {at: 90ms, kind: keyspaces, cluster: {keyspace: {n: 1, r: 1, w: 1}}}
  - {at: 96ms, kind: leave, nodes: n1}
  - {at: 96ms, kind: join, nodes: n4}
expect: {activity: measured}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: flushes, at_least: 1}
