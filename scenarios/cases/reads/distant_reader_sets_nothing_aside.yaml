# An old disk of n1 brings back a hint of a deleted value, and a read through the west meets it. The
# value is set aside, but in the east.
# proof: engine/node/coordinator/read_repair.c
# - if (quorum->self_is_owner || residency_allows(node, quorum->keyspace, node->self))
# + if (quorum != NULL)
name: distant_reader_sets_nothing_aside
duration: 7s
converge_within: 90s
cluster:
  nodes: 4
  node_settings: [{nodes: n1..n3, datacentre: east}, {nodes: n4, datacentre: west}]
  partitions: 1
  keyspace: {n: {east: 2}, r: 2, w: 2}
  gossip_interval: 100ms
  request_timeout: 300ms
  handoff_interval: 300ms
  anti_entropy_interval: 300ms
network: {datacentres: [{from: east, to: west, link: {latency: 1ms}}]}
clients: [{name: client, count: 2}]
operations:
  - {at: 500ms, client: client1, node: n2, set: k1}
  - {at: 1800ms, client: client1, node: n2, remove: k1}
  - {at: 6500ms, client: client2, node: n4, get: k1}
faults:
  - {at: 200ms, kind: crash, nodes: n3, for: 1s}
  - {at: 900ms, kind: disk_snapshot, nodes: n1, for: 100ms}
  - {at: 5900ms, kind: crash, nodes: n3, for: 1s}
  - {at: 6s, kind: disk_rollback, nodes: n1, for: 10ms}
expect: {marks: [value_set_aside]}
