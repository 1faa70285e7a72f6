# A merge into an object that was there does not update the tree.
#
# Made by dunlin-sim shrink from scenarios/merkle_alone.yaml, seed 1. It failed by convergence: the
# cluster did not converge within 60.000 s after the last fault: n1 and n2 have different trees over
# partition 17; the tree of n1 does not sum up what it has of k3; the tree of n2 does not sum up
# what it has of k3
# proof: engine/node/replica/merge.c
# - is_hint ? NULL : &merge->tally
# + is_hint || merge->found ? NULL : &merge->tally
name: merkle_tally_not_updated_by_merge
duration: 111ms
converge_within: 60s
cluster: {nodes: 2, keyspace: {dw: 0}}
clients:
  - {name: left, count: 1, context: last}
  - {name: right, count: 1, context: last}
operations:
  - {at: 110ms, client: right1, put: k3}
  - {at: 110ms, client: left1, put: k3}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 20ms}
  unsynced: lost
reaches:
  - {figure: writes, at_least: 2}
