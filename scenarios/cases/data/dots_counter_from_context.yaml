# A put counts on from the context of its client instead of from what the replica has given.
#
# Made by dunlin-sim shrink from scenarios/disks/clean_stop_dots.yaml, seed 1. It failed by a check
# of the engine: check failed: 0 < added.first && added.first <= added.last
# (engine/data/version_vector.c:93)
# proof: engine/data/object/object.c
# - return OBJECT_FULL; if (!leaves_few(object, write, minted, context, false))
# + return OBJECT_FULL; if (context != NULL) minted.counter = vector_counter(context, actor) + 1; if
# + (!leaves_few(object, write, minted, context, false))
# scenario: disks/clean_stop_dots by convergence check
name: dots_counter_from_context
duration: 111300us
converge_within: 60s
cluster:
  nodes: 3
  keyspace: {n: 3, r: 1, w: 2, dw: 0}
  gossip_interval: 200ms
  handoff_interval: 500ms
  anti_entropy_interval: 1s
  store: {sync: interval, sync_interval: 4s, memtable: 64KiB}
clients:
  - {name: writer, count: 2, context: last}
operations:
  - {at: 110ms, client: writer2, node: n3, put: k0}
  - {at: 110ms, client: writer1, node: n3, put: k0}
network: {link: {latency: {low: 300us}}}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 20ms}
  unsynced: lost
