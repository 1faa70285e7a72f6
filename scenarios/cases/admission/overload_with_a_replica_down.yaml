# With one of three nodes down, each write needs the other two. It must wait for credit with both,
# or nothing limits the queues of their disks.
# proof: engine/node/coordinator/admission/admission_gate.c
# - return lane->is_full || (turn == ADMISSION_IS_NEW && lane->first != NULL);
# + return false;
name: overload_with_a_replica_down
duration: 11s
converge_within: 120s
cluster: {nodes: 3, partitions: 64, vnodes: 16, store: {sync: always, log_segment: 64KiB}, keyspace: {dw: 0}}
disk: {bandwidth: 100KiB}
clients: [{count: 100, rate: 1200, start: 3s, nodes: n1 n3, keys: 5000, mix: {set: 1}}]
faults: [{at: 1s, for: 10s, kind: crash, nodes: n2}]
expect:
  availability: measured
  marks: [overload_refused]
  figures: [{figure: writes_in_doubt, at_most: 0}]
