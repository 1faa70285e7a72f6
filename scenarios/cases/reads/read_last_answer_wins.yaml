# The last answer replaces the former ones instead of being merged.
#
# Made from scenarios/majority_minority.yaml.
# proof: engine/node/coordinator/read_repair.c
# - if (object_merge(&received, &held, &bodies) != OBJECT_OK) return READ_IS_REFUSED;
# scenario: majority_minority by regular_reads
name: read_last_answer_wins
duration: 2276ms
converge_within: 60s
seed_offset: 14
cluster: {nodes: 3, keyspace: {sloppy: false}, suspect_after: 600ms}
clients:
  - {name: majority, count: 1}
operations:
  - {at: 2250ms, client: majority1, put: k5}
  - {at: 2270ms, client: majority1, put: k5}
faults:
  - {at: 4ms, kind: partition, for: 2249ms, groups: ["n1 n2 majority1", n3]}
network: {link: {latency: {low: 300us}}}
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
reaches:
  - {figure: writes, at_least: 2}
  - {figure: reads, at_least: 2}
  - {figure: hints_stored, at_least: 1}
expect: {marks: [hint_stored, coordinator_keeps_hint, read_repairs]}
