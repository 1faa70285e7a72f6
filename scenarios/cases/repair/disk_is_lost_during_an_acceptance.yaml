# The operator has seen the loss of two disks. The third is lost before the acceptance arrives.
# proof: engine/node/repair/acceptance.c
# - check_member(acceptance, node, member, reader);
# + if (false) check_member(acceptance, node, member, reader);
name: disk_is_lost_during_an_acceptance
duration: 10s
cluster: {nodes: 3, partitions: 4, request_timeout: 500ms, keyspace: {linearizable: true}}
clients:
  - {count: 2, node: any, rate: 10, keys: 20, mix: {setnx: 1, get: 1}}
faults:
  - {at: 2s, for: 100ms, kind: disk_wipe, nodes: n1 n2}
  - {at: 4600ms, for: 10ms, kind: disk_wipe, nodes: n3}
expect: {activity: off, marks: [acceptance_outdated, hole_accepted]}
