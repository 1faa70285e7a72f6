# Two empty nodes with late clocks meet only each other. They could form a quorum, but the third
# owner would discard what they write, so they must refuse.
# proof: case floor_not_awaited
name: floor_two_empty_nodes
duration: 9s
cluster:
  node_settings: [{nodes: all, old_program: true}]
  nodes: 3
  keyspace: {n: 3, r: 2, w: 2, dw: 0}
  partitions: 1
  request_timeout: 200ms
  gossip_interval: 100ms
  anti_entropy_interval: 300ms
  store: {sync: always}
clients:
  - {name: client, count: 1, failover: false}
operations:
  - {at: 500ms, client: client1, node: n1, set: k0}
  - {at: 600ms, client: client1, node: n1, remove: k0}
  - {at: 7s, client: client1, node: n2, set: k1}
faults:
  - {at: 4900ms, for: 3s, kind: stop, nodes: n1}
  - {at: 5s, for: 500ms, kind: disk_wipe, nodes: n2 n3}
  - {at: 5s, kind: clock_step, nodes: n2 n3, by: -1m}
reaches:
  - {figure: tombstones_removed, at_least: 3}
  - {figure: writes_refused, at_least: 1}
