# n1 is the only next replica of a partition, and is given up in the joint phase. A later write
# counts a hint for n1. That hint must outlive the former replica's copy, and reach the heir of n1.
# proof: engine/cluster/map/cluster_map_change.c
# - map_draft_settle(&draft, !moves_on);
# + map_draft_settle(&draft, true);
# proof: engine/node/repair/heirs.c
# - place->will | (node->moving.phase == MOVING_JOINT ? 0u : place->was)
# + node->moving.phase == MOVING_JOINT ? 0u : place->will | place->was
name: next_replica_given_up_in_joint_phase
seed_offset: 348
duration: 4339ms
cluster:
  nodes: 4
  keyspace: {n: 1, r: 1, w: 1, sloppy: true, dw: 0}
  partitions: 16
  request_timeout: 200ms
  gossip_interval: 150ms
  suspect_after: 300ms
  dead_after: 400ms
  hedge_after: 2ms
clients:
  - {count: 4, nodes: "n2 n3", rate: 150, start: 1s, keys: 400, distribution: fresh, mix: {set: 1}}
faults:
  - {at: 1320ms, kind: leave, nodes: n2}
  - {at: 1339ms, kind: lose, nodes: n1, when: {mark: joint_phase_begun, delay: 6206us}}
expect: {activity: off}
