# A second round that meets a newer map is not sent again (availability).
# proof: engine/node/coordinator/coordinator_hand.c
# - if (learns_from(node, request, message))
# + if (request->put.stage == STAGE_FINAL && message->status == PEER_OTHER_MAP) {
# + fail_by_status(node, request, PEER_IN_DOUBT); return; } if (learns_from(node, request, message))
name: moves_second_round_given_up
duration: 8s
converge_within: 60s
cluster:
  nodes: 6
  founders: 4
  keyspace:
    <<: {one_of: [{n: 1}, {n: 2, r: 1, w: 2}, {n: 2, r: 2, w: 1}, {n: 3, r: 2, w: 2}], weights: [1, 1, 1, 3]}
    sloppy: {one_of: [true, false]}
    strict: {one_of: [true, false]}
  request_timeout: 1s
  gossip_interval: 100ms
  suspect_after: 300ms
  partitions: {one_of: [1, 8]}
network: {link: {latency: {low: 200us, high: {between: 5ms..30ms}}}}
clients:
  - {count: 20, nodes: "n1..n3", node: any, failover: false, start: 1s, rate: 300, keys: {between: 2..12}, mix: {set: 3, get: 1}}
faults:
  - {at: 2s..3s, kind: reweigh, nodes: "n1 n2"}
  - {at: 2s..4s, kind: join, nodes: n5}
  - {at: 3s..5s, kind: leave, nodes: n4}
  - {at: 4s..6s, kind: join, nodes: n6}
  - {at: 5s..7s, kind: reweigh, nodes: "random:2"}
  - {at: 6s..7s, kind: leave, nodes: n5}
expect: {figures: [{figure: writes_in_doubt, at_most: 0}]}
