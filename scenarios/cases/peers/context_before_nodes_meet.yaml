# A partition parts n2 and n3 before they have met. n3 must still accept the context that n2 gave:
# it learns the secrets of all founders from n1.
# proof: engine/node/peers/write_floor.c
# - seals_hear(&node->seals, told.known[i])
# + false
name: context_before_nodes_meet
duration: 128ms
cluster: {nodes: 3, keyspace: {n: 3, r: 2, w: 2, dw: 0}, request_timeout: 200ms, forms_first: false}
clients:
  - {name: client, count: 1, context: last}
operations:
  - {at: 100ms, client: client1, node: n2, delete: k3}
  - {at: 100ms, client: client1, node: n3, put: k3}
faults:
  - {at: 1ms, kind: partition, for: 127ms, groups: [n2, n3]}
expect: {activity: off}
disk: {read_latency: {low: 100us}}
network: {link: {latency: {low: 300us}}}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: hints_stored, at_least: 1}
seed_offset: 31
