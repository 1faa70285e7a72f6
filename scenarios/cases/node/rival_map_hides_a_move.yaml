# All disks are absent, and an older program founds a second cluster. Two volumes return, and go on
# with the maps of the first. Emptied, they start from such a map, and then get one of the second
# cluster, in which a move has begun with that same version. They must take part in the move.
# proof: engine/node/holdings.c
# - if (went_by_rival(node, map, former))
# + if (went_by_rival(node, map, former) && false)
name: rival_map_hides_a_move
duration: 3s
converge_within: 60s
cluster:
  nodes: 5
  founders: 3
  keyspace: {n: 2, r: 2, w: 2}
  partitions: 1
  request_timeout: 200ms
  gossip_interval: 50ms
  suspect_after: 200ms
  dead_after: 600ms
  restart_after_halt: 200ms
  node_settings: [{nodes: all, old_program: true}]
faults:
  - {at: 500ms, kind: arrive, nodes: n4}
  - {at: 1s, kind: disk_absent, nodes: all, for: 400ms, period: 30ms}
  - {at: 1001ms, kind: keyspaces, cluster: {keyspace: {n: 3, r: 2, w: 2}}}
  - {at: 1100ms, kind: crash, nodes: n4, for: 1800ms}
  - {at: 1250ms, kind: arrive, nodes: n5}
expect: {within_fault_model: true, activity: off}
