# A read counts the third replica and ignores what it says, also as the first answer.
#
# Made from scenarios/majority_minority.yaml.
# proof: engine/node/coordinator/read_round.c
# - read_merge(node, request, slot, payload, known)
# + slot->stands_for == 2 ? READ_IS_MERGED : read_merge(node, request, slot, payload, known)
name: read_third_replica_ignored
duration: 410ms
converge_within: 60s
seed_offset: 14
cluster: {partitions: 64, nodes: 3, gossip_interval: 200ms, suspect_after: 600ms}
clients:
  - {name: majority, count: 1}
  - {name: minority, count: 1}
operations:
  - {at: 240ms, client: majority1, put: k13}
  - {at: 400ms, client: minority1, node: n3, put: k13}
faults:
  - {at: 200ms, kind: partition, groups: ["n1 n2 majority1", "n3 minority1"]}
disk: {sync_latency: {low: 14800us}, read_latency: {low: 100us}, write_latency: {low: 50us}}
network: {link: {latency: {low: 300us}}}
reaches:
  - {figure: writes, at_least: 2}
  - {figure: reads, at_least: 2}
expect: {marks: [write_hedged]}
