# While a partition moves, the owners before and the next ones are counted together.
#
# Made by dunlin-sim shrink from scenarios/topology/one_of_three_is_removed.yaml, seed 1. It failed
# by figures: writes_refused of the run is 1, and at most 0 is expected
# proof: engine/node/core/quorum.c
# - if (place->was == place->will)
# + if (place->n > 0)
name: map_moving_write_asks_all
duration: 710ms
converge_within: 60s
cluster: {nodes: 3, keyspace: {n: 3, r: 2, w: 2, dw: 0}}
clients:
  - {name: client, count: 1}
operations:
  - {at: 700ms, client: client1, node: n3, set: k58}
  - {at: 700ms, client: client1, read: k78}
faults:
  - {at: 100ms, kind: crash, nodes: n1, for: 600ms}
  - {at: 100ms, kind: leave, nodes: n1}
expect: {figures: [{figure: writes_refused, at_most: 0}]}
network: {link: {latency: {low: 300us}}}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 20ms}
  unsynced: lost
reaches:
  - {figure: reads, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
seed_offset: 1
