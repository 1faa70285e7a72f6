name: locks_on_two_lost_disks
proves: >
  When the only two replicas with a lock lose their disks, the key gives an error until the operator
  accepts the loss. After that it is linearizable again.
duration: 9s
cluster: {nodes: 3, partitions: 4, request_timeout: 500ms, keyspace: {linearizable: true}}
clients:
  - {count: 3, node: any, rate: 20, keys: 40, mix: {setnx: 1, get: 1}}
faults:
  - {at: 1s, for: 1100ms, kind: stop, nodes: n3}
  - {at: 2s, for: 100ms, kind: disk_wipe, nodes: n1 n2}
expect:
  marks: [earlier_disk_heard_of, loss_reported, ballot_in_hole, loss_accepted]
  figures: [{figure: unjudged_quorum_lost, at_most: 100}]
