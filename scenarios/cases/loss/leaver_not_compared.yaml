# Owners that stay do not compare a partition with those that leave it.
#
# Made by dunlin-sim shrink from scenarios/topology/leaver_has_the_last_copy.yaml, seed 1. It failed
# by convergence: the cluster did not converge within 60.000 s after the last fault: n4 and n3 have
# different trees over partition 46; their owners differ on k25
# proof: engine/node/replica/loss/trust_rules.c
# - if (set->loses_copies) return TRUST_REPLICAS_LEAVE;
# scenario: topology/leaver_has_the_last_copy
name: leaver_not_compared
duration: 1100300us
converge_within: 60s
cluster: {nodes: 4, keyspace: {w: 1, sloppy: false, dw: 0}, anti_entropy_interval: 600s}
clients:
  - {name: client, count: 1}
operations:
  - {at: 1100ms, client: client1, set: k25}
faults:
  - at: 1s
    kind: link
    from: n1
    to: "n2 n3 n4"
    link: {loss: 700/1000, latency: {low: 1ms, high: 300ms}}
  - {at: 1100ms, kind: leave, nodes: "n1 n2"}
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: flushes, at_least: 3}
