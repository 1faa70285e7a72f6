# Before a member leaves, owners also compare with the next owners, and push what these fetch.
#
# Made by dunlin-sim shrink from scenarios/topology/heirs_filled_once.yaml, seed 1. It failed by
# figures: tree_keys_synced of the run is 2, and at most 1 is expected
# proof: engine/node/replica/loss/trust_rules.c
# - state->debt == TRUST_HINTS_LEAVE && state->gap == TRUST_OK
# + false
# scenario: topology/heirs_filled_once by figures
name: owners_push_what_heirs_fetch
duration: 11ms
converge_within: 60s
cluster: {nodes: 4, keyspace: {dw: 0}, partitions: 64}
clients:
  - {name: client, count: 1, keys: 2000}
operations:
  - {at: 10ms, client: client1, set: k1608}
faults:
  - {at: 10ms, kind: leave, nodes: n1}
expect: {figures: [{figure: tree_keys_synced, at_most: 1}]}
disk: {read_latency: {low: 100us}, sync_latency: {low: 1ms}, write_latency: {low: 50us}}
network: {link: {latency: {low: 300us}}}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: flushes, at_least: 1}
