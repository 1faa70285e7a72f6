# All members are restored or wiped, so the cluster draws a new identity. Then n2 is rolled back to
# a disk with the former one, and n1, which is wiped again, takes that identity from n2. The cluster
# converges only if the operator empties both at once.
# proof: harness/faults/injector_identity.c
# - known != NULL && known->is_on_old_disk
# + false
name: rollback_to_the_former_cluster
duration: 11s
converge_within: 60s
cluster: {partitions: 1, gossip_interval: 100ms, node_settings: [{nodes: all, old_program: true}]}
faults:
  - {at: 1s, kind: live_snapshot, nodes: n2}
  - {at: 2s, kind: disk_wipe, nodes: all, for: 300ms}
  - {at: 8s, kind: disk_rollback, nodes: n2, for: 10ms}
  - {at: 8s, kind: disk_wipe, nodes: n1, for: 300ms}
  - {at: 8s, kind: partition, groups: [n1 n2, n3], for: 3s}
expect: {activity: off}
