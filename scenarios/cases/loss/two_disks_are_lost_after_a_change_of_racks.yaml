# The emptied nodes start with the founders' map, by which they share no partition. They must still
# report what they have lost by the present map.
# proof: mark loss_reported
name: two_disks_are_lost_after_a_change_of_racks
duration: 6s
cluster:
  nodes: 6
  partitions: 16
  keyspace: {linearizable: true}
  node_settings: [{nodes: n1 n2, rack: a}, {nodes: n3 n4, rack: b}, {nodes: n5 n6, rack: c}]
  request_timeout: 200ms
  gossip_interval: 100ms
  suspect_after: 200ms
  dead_after: 200ms
clients: [{count: 1, nodes: n4, rate: 30, keys: 60, mix: {set: 1, get: 1}}]
faults:
  - {at: 1s, kind: place, from: n2, to: n3}
  - {at: 1100ms, kind: await_health}
  - {at: 2s, for: 100ms, kind: disk_wipe, nodes: n1 n2}
expect: {marks: [loss_reported]}
