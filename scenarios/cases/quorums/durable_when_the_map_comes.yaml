# When keys get other owners, what waits for a disk counts as durable: DW is not kept.
#
# Made by dunlin-sim shrink from scenarios/topology/durable_writes_move.yaml, seed 4. It failed by
# acknowledgements: n1 acknowledges #1 of k894 with dw = 1 of n1, but it is synced on no node
# proof: engine/node/coordinator/quorum/quorum_round.c
# - slot->write.is_durable = former->write.is_durable;
# + slot->write.is_durable = true;
name: durable_when_the_map_comes
duration: 1266900us
converge_within: 120s
cluster: {partitions: 64, nodes: 1, keyspace: {dw: 1}, gossip_interval: 100ms}
clients:
  - {name: client, count: 1, keys: 1000}
operations:
  - {at: 1266800us, client: client1, put: k894}
faults:
  - {at: 160ms, kind: keyspaces, cluster: {keyspace: {strict: true}}}
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
expect: {marks: [move_ended, write_replanned, joint_phase_begun]}
