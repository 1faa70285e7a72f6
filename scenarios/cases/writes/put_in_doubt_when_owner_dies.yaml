# A SET whose replica was lost is in doubt, although the next one could take it.
#
# Made by dunlin-sim shrink from scenarios/quorums/owner_dies_with_a_write.yaml, seed 1. It failed
# by figures: writes_in_doubt of the run is 1, and at most 0 is expected
# proof: engine/node/coordinator/coordinator_hand.c
# - if (!request->put.blind || !hand_on(node, request))
# + if (request->put.blind || !hand_on(node, request))
# scenario: quorums/owner_dies_with_a_write by figures
name: put_in_doubt_when_owner_dies
seed_offset: 16
duration: 130ms
cluster: {nodes: 4, keyspace: {dw: 0}, partitions: 64}
clients:
  - {name: a, count: 1, key_prefix: a}
  - {name: c, count: 1, key_prefix: c}
operations:
  - {at: 100ms, client: c1, remove: c1}
  - {at: 127ms, client: a1, node: n3, remove: a29}
faults:
  - {at: 128ms, kind: crash, nodes: n2}
expect: {figures: [{figure: writes_in_doubt, at_most: 0}]}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 20ms}
  unsynced: lost
reaches:
  - {figure: writes, at_least: 1}
  - {figure: restarts, at_least: 1}
