# PR is not waited for.
#
# Made by dunlin-sim shrink from scenarios/quorums/primary_quorums.yaml, seed 1. It failed by
# figures: availability_in_faults_permille of one_of_owners is 1000, and at most 400 is expected
# proof: engine/node/coordinator/quorum/quorum_round.c
# - count_owners(round, slots) >= quorum->pr &&
name: read_pr_ignored
duration: 430ms
converge_within: 60s
cluster: {nodes: 3, request_timeout: 400ms, keyspace: {dw: 0}}
clients:
  - {name: anybody_writes, count: 1, key_prefix: "a:"}
  - {name: one_of_owners, count: 1, key_prefix: "a:", request: {pr: 3}}
operations:
  - {at: 10ms, client: one_of_owners1, node: n1, read: "a:12"}
  - {at: 100ms, client: anybody_writes1, put: "a:3"}
faults:
  - {at: 10ms, kind: partition, groups: [n2, "n1 n3 anybody_writes1 one_of_owners1"]}
expect: {figures: [{figure: availability_in_faults_permille, clients: one_of_owners, at_most: 400}]}
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
