# A holder releases its lock by DEL, and the next one takes it by SET NX before that DEL is
# acknowledged. The DEL meets this newer value. Repeated above it, it would free the lock again.
# proof: engine/node/replica/merge_objects.c
# - has_only_successor(local, dot)
# + false
name: release_takes_the_next_lock
duration: 8s
seed_offset: 2
cluster: {keyspace: {dw: 0}}
clients:
  - {name: worker, application: lock, ttl: 2s, hold: 200ms, count: 5, think_time: 1ms..5ms,
     start: 1s, key_prefix: "lock:", keys: 1}
expect:
  figures: [{figure: locks_held_twice, at_most: 0}]
