# A put counts on from the siblings that are left instead of from the vector.
#
# Made by dunlin-sim shrink from scenarios/disks/clean_stop_dots.yaml, seed 1. It failed by
# replica_monotone: n1 held #3 of k0, and holds neither it nor what superseded it any more
# proof: engine/data/object/object.c
# - !mint_dot(&next, actor, write->counter, &minted)) return OBJECT_FULL;
# + !mint_dot(&next, actor, 0, &minted)) return OBJECT_FULL; minted.counter = 1; for (uint32_t i =
# + 0; i < object->sibling_count; i++) if (object->siblings[i].dot.actor == actor) minted.counter =
# + object->siblings[i].dot.counter + 1;
name: dots_counter_from_siblings
duration: 15ms
converge_within: 60s
cluster: {nodes: 2, keyspace: {dw: 0}}
clients:
  - {name: writer, count: 1, keys: 3, context: last}
  - {name: other, count: 1, keys: 3}
operations:
  - {at: 10ms, client: writer1, put: k0}
  - {at: 10ms, client: other1, put: k0}
  - {at: 14ms, client: writer1, put: k0}
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
reaches:
  - {figure: writes, at_least: 3}
  - {figure: reads, at_least: 1}
