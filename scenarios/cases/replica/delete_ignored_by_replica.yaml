# A replica does not take a delete over a value.
#
# Made by dunlin-sim shrink from scenarios/healthy_cluster.yaml, seed 1. It failed by convergence:
# the cluster did not converge within 30.000 s after the last fault: n2 and n1 have different
# trees over partition 21
# proof: engine/node/replica/merge_objects.c
# - merge->is_gone = received
# + merge->changed &= object_live_count(received) > 0 || old_live == 0; merge->is_gone = received
name: delete_ignored_by_replica
duration: 12ms
converge_within: 30s
cluster: {nodes: 2, keyspace: {dw: 0}}
clients:
  - {name: plain, count: 1, key_prefix: "plain:"}
operations:
  - {at: 10ms, client: plain1, set: "plain:0"}
  - {at: 10ms, client: plain1, remove: "plain:0"}
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
network: {link: {latency: {low: 300us}}}
reaches:
  - {figure: writes, at_least: 2}
