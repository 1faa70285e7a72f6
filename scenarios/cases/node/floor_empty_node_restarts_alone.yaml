# An empty node restarts before it has met anyone, with a clock that is late. It has a store now,
# but still knows no floor, and must refuse the write.
# proof: engine/node/node_start_life.c
# - saved.version > 0 ? life.is_valid
# + saved.version > 0 ? true
name: floor_empty_node_restarts_alone
duration: 9s
cluster:
  nodes: 3
  keyspace: {n: 3, r: 1, w: 1, dw: 0}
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
  - {at: 4900ms, for: 3s, kind: partition, groups: [n2, "n1 n3"]}
  - {at: 5s, for: 500ms, kind: disk_wipe, nodes: n2}
  - {at: 5s, kind: clock_step, nodes: n2, by: -1m}
  - {at: 6s, for: 100ms, kind: stop, nodes: n2}
reaches:
  - {figure: tombstones_removed, at_least: 3}
  - {figure: writes_refused, at_least: 1}
