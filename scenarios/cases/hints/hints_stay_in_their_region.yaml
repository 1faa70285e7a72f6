# n1 leaves with hints for the full n3. The members in the west have room, but must not get them.
# proof: engine/node/repair/hints/hint_transfer.c
# - has_enough || !residency_allows(node, keyspace_of(node, key), transfer->receiver)
# + has_enough
# proof: engine/node/peer_dispatch.c
# - target_is_valid(node, message) && may_keep_hint(node, message)
# + target_is_valid(node, message)
name: hints_stay_in_their_region
duration: 4s
converge_within: 120s
cluster:
  nodes: 6
  node_settings: [{nodes: n1..n3 n5, datacentre: east}, {nodes: n4 n6, datacentre: west}]
  keyspace: {n: {east: 2}, r: 2, w: 2}
  partitions: 16
  request_timeout: 200ms
  gossip_interval: 50ms
  handoff_interval: 200ms
  anti_entropy_interval: 1s
  store: {memtable: 8KiB, table: 8KiB, log_segment: 8KiB, compression: none}
network: {datacentres: [{from: east, to: west, link: {latency: 1ms}}]}
clients: [{count: 2, node: any, rate: 60, stop: 2s, keys: 200, value_size: 1KiB, mix: {set: 1}}]
faults:
  - {at: 500ms, for: 3s, kind: disk, nodes: n3, disk: {capacity: 32KiB, reports_free_space: true}}
  - {at: 2s, kind: leave, nodes: n1}
expect: {activity: measured, marks: [hints_transferred]}
