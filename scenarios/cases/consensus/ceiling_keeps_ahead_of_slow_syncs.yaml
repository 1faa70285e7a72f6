# The next ceiling was written a second before it was needed. Behind another sync of half a second
# it came too late, and prepares waited for it.
# proof: engine/node/consensus/acceptor.c
# - uint64_t needed = 4 * sync_time.nanoseconds
# + uint64_t needed = 0 * sync_time.nanoseconds
name: ceiling_keeps_ahead_of_slow_syncs
seed_offset: 2
duration: 20s
cluster: {nodes: 3, keyspace: {linearizable: true}}
disk: {sync_latency: 500ms}
clients:
  - &load {name: first, count: 6, start: 2s, stop: 8s, rate: 20, keys: 100000, mix: {set: 1}}
  - {<<: *load, name: steady, start: 8s, stop: 20s}
expect:
  availability: measured
  objectives: [{clients: steady, within: 1100ms, at_least: 100%}]
