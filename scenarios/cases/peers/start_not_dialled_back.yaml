# A member that has come back is dialled when its time comes, not when it says hello.
#
# Made by dunlin-sim shrink from scenarios/topology/nobody_refused.yaml, seed 1. It failed by
# figures: writes_refused of the run is 1, and at most 0 is expected
# proof: engine/node/peers/peer.c
# - if (peer->phase == PEER_AWAY && node->phase == NODE_SERVING) dial
# + if (false) dial
name: start_not_dialled_back
duration: 22ms
converge_within: 60s
cluster: {nodes: 5, keyspace: {sloppy: false, dw: 0}, partitions: 64, forms_first: false}
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
clients:
  - {name: plain, count: 1, key_prefix: "plain:"}
  - {name: elsewhere, count: 1, key_prefix: "elsewhere:"}
operations:
  - {at: 17ms, client: plain1, remove: "plain:11"}
  - {at: 20ms, client: elsewhere1, get: "elsewhere:0"}
faults:
  - {at: 6ms, kind: stop, nodes: n5, for: 5ms}
  - {at: 10ms, kind: stop, nodes: n3}
expect: {figures: [{figure: writes_refused, at_most: 0}]}
network: {link: {latency: {low: 300us}}}
reaches:
  - {figure: reads, at_least: 1}
  - {figure: flushes, at_least: 2}
  - {figure: restarts, at_least: 2}
