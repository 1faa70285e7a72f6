# A node that stood still before it took clients takes the commands in its sockets for new ones.
#
# Made by dunlin-sim shrink from scenarios/quorums/pause_while_opening.yaml, seed 10. It failed by
# replica_monotone: n1 held #2 of k3, and holds neither it nor what superseded it any more
# proof: engine/node/coordinator/admission/standstill.c
# - if (instant_before(standstill->awake_since, oldest)) standstill->awake_since = oldest;
# + standstill->awake_since = oldest;
# scenario: quorums/pause_while_opening by replica_monotone false_absence write_order regular_reads
name: order_opening_ends_standstill
duration: 7800ms
converge_within: 60s
cluster: {nodes: 3, keyspace: {n: 1, dw: 0}}
clients:
  - {name: client, count: 8, timeout: 200ms, keys: 20}
operations:
  - {at: 4200ms, client: client1, node: n2, set: k3}
  - {at: 6200ms, client: client1, set: k3}
faults:
  - {at: 3s, kind: pause, nodes: n3}
  - {at: 3100ms, kind: crash, nodes: n2, for: 200ms}
  - {at: 4s, kind: pause, nodes: n2, for: 2800ms}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 20ms}
  unsynced: lost
reaches:
  - {figure: writes, at_least: 1}
  - {figure: restarts, at_least: 1}
