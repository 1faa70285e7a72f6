# An owner sends a write back each time that it holds something newer: where others go on writing,
# it never takes it.
#
# Made by dunlin-sim shrink from scenarios/load/contended_key.yaml, seed 1. It failed by
# availability: a write of k0 through n2, begun at 2.727000 s, failed although nothing had been
# wrong for 2.727 s: -INDOUBT the write may or may not have happened: the replica that took the
# write did not answer
# proof: engine/node/coordinator/write_order.c
# - put_set_stage(&request->put, STAGE_FINAL);
name: put_sent_back_for_ever
duration: 2829500us
converge_within: 60s
cluster: {nodes: 5, request_timeout: 250ms, keyspace: {dw: 0}}
network: {link: {latency: {low: 16ms}}}
clients:
  - {name: client, count: 5}
operations:
  - {at: 2700ms, client: client5, node: n1, set: k0}
  - {at: 2695ms, client: client3, node: n2, remove: k0}
  - {at: 2696ms, client: client2, node: n3, set: k0}
  - {at: 2750ms, client: client1, remove: k0}
  - {at: 2780ms, client: client4, set: k0}
  - {at: 2800ms, client: client5, set: k0}
expect: {figures: []}
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
reaches:
  - {figure: writes, at_least: 1}
