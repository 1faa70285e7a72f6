# A read counts the coordinator's own replica and ignores what it says.
#
# Made from scenarios/majority_minority.yaml.
# proof: engine/node/coordinator/read_round.c
# - read_merge(node, request, slot, payload, known)
# + is_self(node, slot->member) ? READ_IS_MERGED : read_merge(node, request, slot, payload, known)
name: read_own_replica_ignored
duration: 7002670us
converge_within: 60s
seed_offset: 14
cluster: {nodes: 3, keyspace: {sloppy: false}, request_timeout: 250ms}
clients:
  - {name: majority, count: 1}
operations:
  - {at: 6950ms, client: majority1, put: k7}
  - {at: 7002ms, client: majority1, read: k7}
faults:
  - {at: 40ms, kind: partition, for: 6960ms, groups: ["n1 n2 majority1", n3]}
disk: {write_latency: {low: 15600us}, read_latency: {low: 100us}, sync_latency: {low: 1ms}}
network: {link: {latency: {low: 300us}}}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 2}
expect: {marks: [member_suspected]}
