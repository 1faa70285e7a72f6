# With w: local, a data centre whose replicas were still being filled refused every update.
# proof: engine/node/coordinator/quorum/owner_order.c
# - (quorum_to_forward(quorum) & quorum->readers) == 0
# + false
name: update_through_a_new_centre
duration: 2500ms
converge_within: 4m
cluster:
  nodes: 5
  founders: 3
  keyspace: {n: {east: 3}, r: local, w: local, dw: 0}
  partitions: 4
  gossip_interval: 200ms
  suspect_after: 800ms
  dead_after: 1s
  handoff_interval: 500ms
  anti_entropy_interval: 1s
  hedge_after: 100ms
  node_settings:
    - {nodes: "n1 n2 n3", datacentre: east}
    - {nodes: "n4 n5", datacentre: west}
  store: {log_segment: 64KiB}
network:
  link: {latency: {low: 300us}}
  datacentres:
    - {from: east, to: west, link: {latency: {kind: uniform, low: 8ms, high: 12ms}}}
clients:
  - {name: flow, count: 8, key_prefix: kf, nodes: n4, rate: 200, start: 1300ms, keys: 20, mix: {incr: 1}}
faults:
  - {at: 10ms, kind: join, nodes: n4}
  - {at: 300ms, kind: join, nodes: n5}
  - {at: 1300ms, kind: keyspaces, cluster: {keyspace: {n: {east: 3, west: 2}, r: local, w: local}}}
expect:
  activity: off
  figures:
    - {figure: writes_refused, at_most: 0}
disk: {write_latency: {low: 50us}, sync_latency: {low: 1ms}}
