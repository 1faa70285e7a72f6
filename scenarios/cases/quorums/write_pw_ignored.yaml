# PW is not waited for.
#
# Made by dunlin-sim shrink from scenarios/quorums/primary_quorums.yaml, seed 1. It failed by
# figures: availability_in_faults_permille of owners_write is 1000, and at most 400 is expected
# proof: engine/node/coordinator/quorum/quorum_round.c
# - (quorum->pw > 0 && !quorum_meets_pw(quorum, (slots | more) & quorum_owners(quorum))))
# + (more != 0 && !quorum_meets_pw(quorum, (slots | more) & quorum_owners(quorum))))
# scenario: quorums/primary_quorums by figures
name: write_pw_ignored
duration: 420ms
converge_within: 60s
cluster: {nodes: 3, request_timeout: 400ms, keyspace: {dw: 0}}
clients:
  - {name: owners_write, count: 1, key_prefix: "w:", context: last, request: {pw: 3}}
  - {name: anybody_writes, count: 1, key_prefix: "a:"}
operations:
  - {at: 10ms, client: owners_write1, put: "w:9"}
  - {at: 100ms, client: anybody_writes1, put: "a:0"}
faults:
  - {at: 10ms, kind: partition, groups: [n3, "n1 n2 owners_write1 anybody_writes1"]}
expect: {figures: [{figure: availability_in_faults_permille, clients: owners_write, at_most: 400}]}
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: hints_stored, at_least: 1}
