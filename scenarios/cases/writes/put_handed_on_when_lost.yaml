# A put with a context whose replica was lost is handed to the next one, although it may have been
# done.
#
# Made by dunlin-sim shrink from scenarios/family/lost_reply.yaml, seed 1. It failed by
# false_concurrency: k3 ended with #1 and #2 as siblings, but #2 was written with #1 seen
# proof: engine/node/coordinator/coordinator_hand.c
# - if (!request->put.blind || !hand_on(node, request))
# + if (!hand_on(node, request))
# scenario: family/lost_reply by false_concurrency
name: put_handed_on_when_lost
duration: 26954547ns
cluster: {nodes: 4, keyspace: {dw: 0}, partitions: 64}
network: {link: {latency: {low: 300us}}}
clients:
  - {name: writer, count: 1, context: last}
operations:
  - {at: 13ms, client: writer1, node: n4, put: k3}
  - {at: 26739252ns, client: writer1, put: k3}
faults:
  - {at: 15ms, kind: cut, from: n4, to: n1}
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
reaches:
  - {figure: writes, at_least: 1}
