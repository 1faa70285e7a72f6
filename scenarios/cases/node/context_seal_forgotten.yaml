# A node that starts draws a new secret, though its store has some: when all were down nobody knows
# the old ones.
#
# Made by dunlin-sim shrink from scenarios/disks/interval_sync.yaml, seed 1. It failed by
# availability: n1 refuses a context that a node had given: -BADCONTEXT the context was changed,
# cut, or belongs to another key: nothing was written
# proof: engine/node/node_start_life.c
# - if (life.seals.count > 0)
# + if (false)
name: context_seal_forgotten
duration: 60ms
converge_within: 60s
cluster:
  nodes: 1
  keyspace: {n: 1, r: 1, w: 1, dw: 0}
  store: {log_allocate: false, sync: interval, sync_interval: 100ms}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 20ms}
  unsynced: lost
clients:
  - {name: client, count: 1, context: last}
operations:
  - {at: 50ms, client: client1, put: k0}
  - {at: 59ms, client: client1, put: k0}
faults:
  - {at: 55ms, kind: crash, nodes: n1, for: 2ms, how: kill}
network: {link: {latency: {low: 300us}}}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: restarts, at_least: 1}
