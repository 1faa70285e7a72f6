# The wait for a dead leaver holds up the comparison of all partitions, also of those it never
# owned.
#
# Made by dunlin-sim shrink from scenarios/topology/refill_beside_a_leaver.yaml, seed 1. It failed
# by figures: reads_failed of the run is 1, and at most 0 is expected
name: exchange_refused_for_a_leaver
duration: 1048ms
cluster: {clock_bound: 0, nodes: 4, partitions: 32, keyspace: {r: 3}, gossip_interval: 80ms}
clients:
  - {name: client, count: 1}
operations:
  - {at: 100ms, client: client1, node: n2, set: k2}
  - {at: 1s, client: client1, node: n2, get: k2}
faults:
  - {at: 100ms, kind: crash, nodes: n1}
  - {at: 102ms, kind: crash, nodes: n2, for: 10ms}
  - {at: 100ms, kind: leave, nodes: n1}
  - {at: 600ms, kind: disk_wipe, nodes: n3, for: 100ms}
expect: {figures: [{figure: reads_failed, at_most: 0}]}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 20ms}
  unsynced: lost
reaches:
  - {figure: writes, at_least: 1}
  - {figure: restarts, at_least: 3}
