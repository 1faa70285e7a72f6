# A node takes clients as soon as it has recovered, though it has not met its peers.
#
# Made by dunlin-sim shrink from scenarios/topology/nobody_refused.yaml, seed 1. It failed by
# figures: writes_refused of the run is 1, and at most 0 is expected
# proof: engine/node/opening.c
# - if (!is_late && !has_met_its_peers(node)) return false;
# + (void)has_met_its_peers;
name: start_takes_clients_early
duration: 23ms
converge_within: 60s
cluster:
  nodes: 7
  keyspace: {n: 3, r: 2, w: 2, sloppy: false, dw: 0}
  reconnect_after: 1s
  store: {sync: always}
network: {link: {latency: {low: 300us}}}
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
clients:
  - {name: plain, count: 20, key_prefix: "plain:", keys: 2000}
  - {name: causal, count: 20, keys: 2000}
  - {name: elsewhere, count: 20, key_prefix: "elsewhere:", keys: 2000}
operations:
  - {at: 21ms, client: plain8, node: n3, set: "plain:625", size: 100}
  - {at: 22ms, client: plain6, node: n7, set: "plain:1227", size: 100}
faults:
  - {at: 3ms, kind: stop, nodes: n3, for: 15ms}
expect: {figures: [{figure: writes_refused, at_most: 0}]}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: restarts, at_least: 1}
