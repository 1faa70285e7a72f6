# A missing copy must be back in time. The second fault would hide that it is not, because in the
# end no node has the write.
# proof: case trees_never_differ
# scenario: itself by repair
name: missing_copy_is_not_back_in_time
duration: 14s
cluster: {nodes: 3, partitions: 8, keyspace: {n: 3, r: 2, w: 2}}
clients: [{name: c, count: 1}]
operations: [{at: 500ms, client: c1, set: k0}]
faults:
  - {at: 1s, for: 100ms, kind: disk_wipe, nodes: n1}
  - {at: 13s, for: 100ms, kind: disk_wipe, nodes: n2 n3}
expect:
  replica_monotone: off
  acknowledgements: off
  compared: off
  in_sync: off
  founding: off
  figures: [{figure: writes_lost, at_most: 0}]
