# A second round that meets a newer map is not sent again.
#
# Made by dunlin-sim shrink from scenarios/topology/writes_meet_while_moving.yaml, seed 2. It failed
# by availability: a write of k1 through n2, begun at 2.950000 s, failed although nothing had been
# wrong for 2.950 s: -INDOUBT the write may or may not have happened: the replica does not know
# whether it was done
# proof: engine/node/coordinator/coordinator_hand.c
# - if (learns_from(node, request, message))
# + if (request->put.stage == STAGE_FINAL && message->status == PEER_OTHER_MAP) {
# + fail_by_status(node, request, PEER_IN_DOUBT); return; } if (learns_from(node, request, message))
name: moves_second_round_given_up
seed_offset: 168
duration: 2950ms
converge_within: 60s
cluster:
  nodes: 5
  founders: 4
  keyspace: {sloppy: false, strict: false, n: 3, r: 2, w: 2, dw: 0}
  request_timeout: 1s
  gossip_interval: 100ms
  suspect_after: 300ms
  partitions: 8
  work_cost: {entry: 0, kibibyte: 0, socket: 0}
network: {link: {latency: {low: 10ms}}}
clients:
  - {name: client, count: 20}
operations:
  - {at: 2930ms, client: client1, node: n2, set: k1}
  - {at: 2946ms, client: client8, set: k1}
faults:
  - {at: 2700ms, kind: reweigh, nodes: "n1 n2"}
expect: {figures: []}
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
reaches:
  - {figure: writes, at_least: 1}
