# With dw: 0, a loss of power takes the DEL of a lock from all replicas. The lock is held again, so
# the next conditional write meets its value.
# proof: harness/judge/oracles/oracle_sequence.c
# - !may_be_lost_unsynced(sequence, write) &&
# + (!may_be_lost_unsynced(sequence, write) || true) &&
name: power_loss_takes_a_release_back
duration: 3s
cluster:
  nodes: 3
  keyspace: {n: 3, r: 2, w: 2, dw: 0}
disk: {unsynced: lost}
clients: [{name: a, count: 2}]
operations:
  - {at: 500ms, client: a1, node: n1, setnx: k0}
  - {at: 1200ms, client: a1, node: n1, remove: k0}
  - {at: 2500ms, client: a2, node: n1, setxx: k0}
faults:
  - {at: 1210ms, kind: crash, nodes: all, how: power, for: 100ms}
