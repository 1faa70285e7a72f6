# Made by dunlin-sim shrink from scenarios/topology/farewells.yaml, seed 2. It failed by figures:
# writes_in_doubt of the run is 1, and at most 0 is expected
name: farewell_before_second_round
duration: 2900726193ns
converge_within: 60s
cluster: {nodes: 4, keyspace: {n: 3, r: 2, w: 2, sloppy: false}, store: {sync: always}}
network: {link: {latency: {low: 10ms, high: 40ms}}}
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
clients:
  - {name: crowd, count: 2, key_prefix: "hot:"}
operations:
  - {at: 2856855102ns, client: crowd1, node: n2, set: "hot:1"}
  - {at: 2860ms, client: crowd2, node: n1, set: "hot:1"}
faults:
  - {at: 2900ms, kind: stop, nodes: n4, for: 100ms}
expect: {figures: [{figure: writes_in_doubt, at_most: 0}]}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
seed_offset: 6
