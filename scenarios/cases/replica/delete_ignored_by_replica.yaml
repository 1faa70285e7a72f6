# A replica does not take a delete over a value.
#
# Made from scenarios/healthy_cluster.yaml.
# proof: engine/node/replica/merge_objects.c
# - merge->is_gone = received
# + merge->changed &= object_live_count(received) > 0 || old_live == 0; merge->is_gone = received
name: delete_ignored_by_replica
duration: 23800us
converge_within: 30s
cluster: {nodes: 2}
clients:
  - {name: causal, count: 1, key_prefix: "causal:"}
operations:
  - {at: 20ms, client: causal1, put: "causal:0"}
  - {at: 20ms, client: causal1, delete: "causal:0"}
disk: {sync_latency: {low: 28us}, read_latency: {low: 100us}, write_latency: {low: 50us}}
network: {link: {latency: {low: 300us}}}
reaches:
  - {figure: writes, at_least: 2}
  - {figure: reads, at_least: 2}
expect: {marks: [delete_minted]}
