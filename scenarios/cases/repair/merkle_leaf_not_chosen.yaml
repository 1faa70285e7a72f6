# The responder takes the last leaf of every branch for equal.
#
# Made from scenarios/merkle_alone.yaml.
# proof: engine/node/repair/anti_entropy_sums.c
# - *LIST_ADD(&exchange->leaves) = difference_group(id)
# + if (leaf % 16 != 15) *LIST_ADD(&exchange->leaves) = difference_group(id)
name: merkle_leaf_not_chosen
duration: 880ms
converge_within: 60s
cluster: {nodes: 4, gossip_interval: 200ms, suspect_after: 600ms, anti_entropy_interval: 500ms}
clients:
  - {name: right, count: 1, keys: 600}
operations:
  - {at: 870ms, client: right1, node: n3, put: k570}
faults:
  - {at: 100ms, kind: partition, groups: ["n2 n4", "n1 n3 right1"]}
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
network: {link: {latency: {low: 300us}}}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: hints_stored, at_least: 1}
expect: {marks: [hint_stored, fallback_asked, read_asks_fallback]}
