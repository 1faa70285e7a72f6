# Two exchanges fetch the same whole tree at once.
#
# Made by dunlin-sim shrink from scenarios/topology/newcomer_filled_once.yaml, seed 1. It failed by
# figures: tree_keys_synced of the run is 2, and at most 1 is expected
# proof: engine/node/repair/anti_entropy_sums.c
# - if (exchange->set[i] >> 8 == tree)
# + if (exchange->set[i] >> 8 == ~tree)
# scenario: topology/newcomer_filled_once by figures
name: exchange_fetches_what_is_coming
duration: 11ms
converge_within: 60s
cluster: {nodes: 4, founders: 3, keyspace: {dw: 0}, partitions: 64}
clients:
  - {name: client, count: 1, keys: 2000}
operations:
  - {at: 10ms, client: client1, set: k810}
faults:
  - {at: 10ms, kind: join, nodes: n4}
expect: {figures: [{figure: tree_keys_synced, at_most: 1}]}
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: flushes, at_least: 1}
