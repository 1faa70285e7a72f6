# n1 has greeted n2 when that loses its power, still opening its store. Nothing more is sent on that
# connection, so no reset ends it. n1 must dial again as soon as the next process of n2 dials.
# proof: engine/node/peers/peer.c
# - instant_before(peer->dialled->opened_at, accepted->opened_at)
# + false
name: write_to_all_in_a_new_cluster
duration: 1s
cluster:
  nodes: 2
  keyspace: {n: 2, r: 2, w: 2, dw: 0}
  partitions: 1
  reconnect_after: 20ms
disk: {sync_latency: {low: 20ms}}
clients:
  - {name: client, count: 1}
operations:
  - {at: 600ms, client: client1, node: n1, set: k1}
faults:
  - {at: 1ms, kind: crash, nodes: n2, for: 100ms}
  - {at: 150ms, kind: crash, nodes: n2, for: 20ms, how: power}
expect:
  activity: off
  marks: [link_replaced]
  figures:
    - {figure: writes_refused, at_most: 0}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: restarts, at_least: 2}
