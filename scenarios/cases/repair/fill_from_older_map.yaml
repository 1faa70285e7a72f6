# n2 syncs slowly, so it has the map of a move in memory long before it has it on disk. No next
# replica may stream from it meanwhile.
#
# The bug: A next owner compares with owners that have the map in memory only; after a power loss
# these acknowledge writes by the old map, and reads of the next owners miss them.
# proof: engine/node/repair/anti_entropy_schedule.c
# - return (node->moving.phase == MOVING_FILLING || closing_has_begun(node)) &&
# + return (node->moving.phase == MOVING_JOINT || closing_has_begun(node)) &&
# scenario: itself by map_changes
name: fill_from_older_map
duration: 4s
cluster: {nodes: 4, partitions: 16, keyspace: {n: 3, r: 2, w: 2, sloppy: false, dw: 0}}
clients: [{rate: 10, keys: 8, nodes: n3}]
faults:
  - {at: 900ms, for: 2s, kind: disk, nodes: n2, disk: {sync_latency: {low: 400ms}}}
  - {at: 1s, kind: leave, nodes: n1}
expect: {marks: [catch_up_waits]}
