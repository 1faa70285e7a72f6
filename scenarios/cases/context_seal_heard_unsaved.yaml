# A node does not note the secrets that it hears of: after a restart it refuses contexts that others
# had sealed.
#
# Made by dunlin-sim shrink from scenarios/quorums/contexts_outlive_their_node.yaml, seed 1. It
# failed by availability: n2 refuses a context that a node had given: -BADCONTEXT the context was
# changed, cut, or belongs to another key: nothing was written
name: context_seal_heard_unsaved
duration: 236ms
cluster:
  clock_bound: 0
  nodes: 3
  keyspace: {n: 3, r: 1, w: 1}
  node_settings:
    - {nodes: n1, clock: {offset: -10s}}
clients:
  - {name: client, count: 1, context: last}
operations:
  - {at: 100ms, client: client1, node: n3, put: k19}
  - {at: 200ms, client: client1, node: n2, put: k19}
faults:
  - {at: 100ms, kind: crash, nodes: n1}
  - {at: 102ms, kind: crash, nodes: "n2 n3", for: 10ms, how: power}
network: {link: {latency: {low: 300us}}}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 20ms}
  unsynced: lost
reaches:
  - {figure: writes, at_least: 1}
  - {figure: hints_stored, at_least: 1}
  - {figure: restarts, at_least: 1}
