# A holder releases its lock by DEL, and the next one takes it by SET NX before that DEL is
# acknowledged. The DEL meets this newer value. Repeated above it, it would free the lock again.
# proof: engine/node/replica/merge_objects.c
# - has_only_successor(local, dot)
# + false
name: release_takes_the_next_lock
duration: 3s
cluster: {node_settings: [{nodes: all, old_program: true}]}
network: {link: {latency: 100us..3ms}}
clients:
  - {name: worker, application: lock, ttl: 2s, hold: 20ms, count: 8, think_time: 1ms..2ms,
     start: 1s, key_prefix: "lock:", keys: 1}
expect:
  figures: [{figure: locks_held_twice, at_most: 0}]
