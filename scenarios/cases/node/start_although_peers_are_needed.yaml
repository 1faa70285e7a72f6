# A node that starts takes clients although peers are away that it needs: it refuses what it would
# have served a moment later.
#
# Made by dunlin-sim shrink from scenarios/topology/first_one_back.yaml, seed 1. It failed by
# figures: reads_failed of early is 1, and at most 0 is expected
# proof: engine/node/opening.c
# - away == 0 || node_serves_all(node)
# + true
name: start_although_peers_are_needed
duration: 220ms
cluster:
  nodes: 3
  keyspace: {n: 3, r: 2, w: 2, sloppy: false, dw: 0}
  reconnect_after: 50ms
  work_cost: {entry: 0, kibibyte: 0, socket: 0}
clients:
  - {name: before, count: 1, keys: 100}
  - {name: early, count: 1, keys: 100}
operations:
  - {at: 80ms, client: before1, node: n3, get: k2}
  - {at: 200ms, client: early1, node: n1, read: k3}
faults:
  - {at: 80ms, kind: crash, nodes: n1, for: 10ms}
  - {at: 82ms, kind: crash, nodes: "n2 n3", for: 137ms}
expect: {figures: [{figure: reads_failed, clients: early, at_most: 0}]}
network: {link: {latency: {low: 300us}}}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 20ms}
  unsynced: lost
reaches:
  - {figure: reads, at_least: 1}
  - {figure: restarts, at_least: 3}
