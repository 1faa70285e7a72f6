# A node that stops says farewell and does not wait for what its peers had sent before.
#
# Made by dunlin-sim shrink from scenarios/topology/farewells.yaml, seed 1. It failed by figures:
# writes_in_doubt of the run is 1, and at most 0 is expected
# proof: engine/node/coordinator/farewell.c
# - node->peers->members[member]->accepted != NULL)
# + node->peers->members[member]->accepted == NULL)
name: stop_ends_before_the_last_word
seed_offset: 6
duration: 593ms
converge_within: 60s
cluster:
  nodes: 5
  keyspace: {n: 3, r: 2, w: 2, sloppy: false, dw: 0}
  store: {sync: always}
  partitions: 64
network: {link: {latency: {low: 10ms, high: 40ms}}}
disk: {sync_latency: {low: 500us}, read_latency: {low: 100us}, write_latency: {low: 50us}}
clients:
  - {name: client, count: 1, keys: 2000}
operations:
  - {at: 400ms, client: client1, node: n4, put: k1200}
faults:
  - {at: 590ms, kind: stop, nodes: n5, for: 10ms}
expect: {figures: [{figure: writes_in_doubt, at_most: 0}]}
reaches:
  - {figure: reads, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
