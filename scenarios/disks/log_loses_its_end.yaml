name: log_loses_its_end
proves: >
  A replica whose log has lost its last votes notices that. Together with a replica that was away,
  it grants no lock a second time.
duration: 6s
cluster: {nodes: 3, partitions: 4, keyspace: {linearizable: true}}
clients:
  - {count: 3, node: any, rate: 30, keys: 60, mix: {setnx: 1, get: 1}}
faults:
  - {at: 1s, for: 1100ms, kind: crash, nodes: n3}
  # Voting ends before the harm, which would otherwise sometimes hit only an unsynced vote.
  - {at: 1950ms, for: 2050ms, kind: crash, nodes: n1}
  - {at: 2s, for: 100ms, kind: {one_of: [log_missing, log_shortened, log_garbled]}, nodes: n2}
expect: {marks: [log_shorter_than_receipt]}
