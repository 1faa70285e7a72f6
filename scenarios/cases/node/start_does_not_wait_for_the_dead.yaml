# A node that finds its peers away takes clients at once, instead of waiting for them to come.
#
# Made by dunlin-sim shrink from scenarios/disks/power_returns.yaml, seed 1. It failed by figures:
# writes_refused of the run is 1, and at most 0 is expected
# proof: engine/node/opening.c
# - return away == 0 || node_serves_all(node);
# + return away < node->config.member_count;
# scenario: topology/first_one_back by figures
name: start_does_not_wait_for_the_dead
duration: 70ms
converge_within: 60s
cluster: {nodes: 5, keyspace: {dw: 0}, forms_first: false}
clients:
  - {name: early, count: 1}
operations:
  - {at: 50ms, client: early1, set: k70}
  - {at: 50ms, client: early1, set: k26}
faults:
  - {at: 10ms, kind: crash, nodes: n3}
  - {at: 10ms, kind: crash, nodes: n5}
  - {at: 10ms, kind: crash, nodes: n4}
expect: {figures: [{figure: writes_refused, at_most: 0}]}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 20ms}
  unsynced: lost
reaches:
  - {figure: writes, at_least: 1}
  - {figure: restarts, at_least: 3}
