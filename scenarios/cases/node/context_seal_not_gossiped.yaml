# A node hears the secrets of contexts only from those whom it greets.
#
# Made by dunlin-sim shrink from scenarios/quorums/context_of_a_stranger.yaml, seed 1. It failed by
# availability: n2 refuses a context that a node had given: -BADCONTEXT the context was changed,
# cut, or belongs to another key: nothing was written
# proof: engine/node/peer_dispatch.c
# - peer_hear_seal(node, message);
# proof: engine/node/peers/write_floor.c
# - if (seals_hear(&node->seals, told.known[i]))
# + if (false)
name: context_seal_not_gossiped
duration: 1613ms
cluster: {nodes: 3, keyspace: {n: 3, r: 2, w: 2, dw: 0}, forms_first: false}
clients:
  - {name: client, count: 1, context: last}
operations:
  - {at: 1600ms, client: client1, delete: k6}
  - {at: 1600ms, client: client1, node: n2, delete: k6}
faults:
  - {at: 0, kind: partition, for: 1603ms, groups: [n2, n3]}
network: {link: {latency: {low: 300us}}}
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
reaches:
  - {figure: writes, at_least: 1}
