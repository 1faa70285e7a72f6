# Made by dunlin-sim shrink from scenarios/drawn/unlucky_node.yaml, seed 1214. It failed by
# convergence: the cluster did not converge within 120.000 s after the last fault: n2 keeps keys of
# partition 0 that are not its own any more
# proof: engine/cluster/map/cluster_map_owners.c
# - before != NULL && promises_change(before)
# + false
name: keyspace_change_taken_back
duration: 129ms
converge_within: 120s
cluster:
  checks_strict: false
  nodes: 3
  keyspace: {n: 1, r: 1, w: 1, dw: 1, sloppy: true, strict: true}
  keyspaces:
    - {name: other, prefix: "other:", n: 3, r: 3, w: 3, dw: 0}
  partitions: 8
  request_timeout: 235ms
  gossip_interval: 118ms
  suspect_after: 270ms
  dead_after: 355ms
  handoff_interval: 542ms
  anti_entropy_interval: 30s
  read_repair: true
  store: {sync: always, sync_interval: 200ms, memtable: 8KiB, cache: 16KiB, log_segment: 16KiB}
  limits: {}
  node_settings: []
network: {link: {latency: {low: 300us}}}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 20ms}
  unsynced: lost
clients:
  - {name: roaming, count: 1}
operations:
  - {at: 125ms, client: roaming1, set: k2}
faults:
  - {at: 120ms, kind: keyspaces, cluster: {keyspace: {n: 2, r: 2, w: 2}}}
  - {at: 120ms, kind: keyspaces, cluster: {}}
  - {at: 110ms, kind: reweigh, nodes: n1}
expect: {activity: measured}
reaches:
  - {figure: writes, at_least: 1}
