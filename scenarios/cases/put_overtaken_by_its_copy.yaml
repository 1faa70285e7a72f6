# Made by dunlin-sim shrink from scenarios/quorums/owner_dies_with_a_write.yaml, seed 1. It failed
# by figures: writes_in_doubt of the run is 1, and at most 0 is expected
name: put_overtaken_by_its_copy
duration: 1200652891ns
cluster: {clock_bound: 0, nodes: 6, keyspace: {n: 3, r: 2, w: 2, sloppy: false}}
network: {link: {latency: {low: 1ms, high: 4ms}}}
clients:
  - {name: a, count: 1}
  - {name: b, count: 1}
  - {name: c, count: 1}
  - {name: d, count: 1, key_prefix: d}
operations:
  - {at: 1172134441ns, client: d1, node: n6, set: d70}
  - {at: 1200ms, client: d1, set: d70}
faults:
  - {at: 1188ms, kind: crash, nodes: n1, for: 2ms}
expect: {figures: [{figure: writes_in_doubt, at_most: 0}]}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 1ms}
  unsynced: lost
reaches:
  - {figure: writes, at_least: 1}
  - {figure: restarts, at_least: 1}
