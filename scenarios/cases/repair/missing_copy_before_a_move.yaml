# Repair is also judged in a scenario that moves keys.
# proof: case trees_never_differ
# scenario: itself by repair
name: missing_copy_before_a_move
duration: 16s
cluster: {nodes: 3, partitions: 8, keyspace: {n: 3, r: 2, w: 2}}
clients: [{name: c, count: 1}]
operations: [{at: 500ms, client: c1, set: k0}]
faults:
  - {at: 1s, for: 100ms, kind: disk_wipe, nodes: n1}
  - {at: 15s, kind: reweigh, nodes: n2}
expect:
  replica_monotone: off
  acknowledgements: off
  compared: off
  in_sync: off
  founding: off
