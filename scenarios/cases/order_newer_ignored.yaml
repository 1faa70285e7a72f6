# A write that met a newer one is acknowledged where it stands.
#
# Made by dunlin-sim shrink from scenarios/quorums/delayed_writes.yaml, seed 1. It failed by
# write_order: #1 is there under k20, although delete #2 came after it: begun at 0.020600 s, when #1
# had ended, and acknowledged at 0.021870 s
# proof: tests/planted/order_newer_ignored.patch
name: order_newer_ignored
duration: 30ms
converge_within: 60s
cluster:
  nodes: 3
  keyspace: {n: 3, r: 2, w: 2, sloppy: false, dw: 0}
  request_timeout: 500ms
  gossip_interval: 200ms
  suspect_after: 2s
  dead_after: 2s
  anti_entropy_interval: 1s
  node_settings:
    - {nodes: n1, clock: {offset: 3s}}
    - {nodes: n2, clock: {offset: -3s}}
network: {connection_timeout: 30s, link: {latency: {low: 300us}}}
clients:
  - {name: deleter, count: 1}
operations:
  - {at: 10ms, client: deleter1, node: n3, set: k20}
  - {at: 20ms, client: deleter1, node: n2, remove: k20}
faults:
  - {at: 10ms, kind: partition, for: 20ms, groups: [n3, n2]}
expect: {figures: []}
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
reaches:
  - {figure: writes, at_least: 1}
