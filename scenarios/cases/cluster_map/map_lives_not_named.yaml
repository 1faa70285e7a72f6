# The first map names only the new life of the node that proposes it.
#
# Made by dunlin-sim shrink from scenarios/topology/first_change_late.yaml, seed 1. It failed by
# convergence: the cluster did not converge within 60.000 s after the last fault: an administrator
# still asks for another weight of n1, and was told last: ERR another change came first: begin
# anew from the new map
# proof: engine/cluster/agreement/agreement_propose.c
# - promised <= agreement->voters.count / 2)
# + promised > agreement->voters.count)
# scenario: topology/first_change_late by convergence
name: map_lives_not_named
duration: 300ms
converge_within: 60s
cluster: {nodes: 3, gossip_interval: 200ms, keyspace: {dw: 0}}
clients:
  - {name: client, count: 1}
operations:
  - {at: 290ms, client: client1, node: n2, set: k0}
faults:
  - {at: 100ms, kind: disk_wipe, nodes: n1, for: 10ms}
  - {at: 260ms, kind: disk_wipe, nodes: n2, for: 10ms}
  - {at: 270ms, kind: disk_wipe, nodes: n3}
  - {at: 280ms, kind: reweigh, nodes: n1}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 20ms}
  unsynced: lost
reaches:
  - {figure: writes, at_least: 1}
  - {figure: restarts, at_least: 3}
