# A member that was removed while it was cut off is not told, and goes on to serve.
#
# Made by dunlin-sim shrink from scenarios/topology/removed_while_away.yaml, seed 3. It failed by
# convergence: the owners of every key agree, but DBSIZE of all nodes together is 2, and there are
# 1 keys
# proof: engine/node/peers/greeting.c
# - if (is_ours && !was_removed)
# + if (is_ours && (!was_removed || true))
# scenario: topology/removed_while_away by convergence
name: removed_member_not_told
duration: 6800ms
cluster:
  nodes: 4
  partitions: 16
  keyspace: {n: 3, r: 2, w: 2, dw: 0}
  suspect_after: 500ms
  dead_after: 500ms
clients:
  - {name: client, count: 1, keys: 200}
operations:
  - {at: 1100ms, client: client1, set: k106}
faults:
  - {at: 100ms, kind: partition, for: 6800ms, groups: ["n1 n2 n3 client1", n4]}
  - {at: 3200ms, kind: leave, nodes: n4}
network: {link: {latency: {low: 300us}}}
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: hints_stored, at_least: 1}
