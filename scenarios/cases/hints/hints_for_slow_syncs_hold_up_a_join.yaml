# A busy replica got one hint at a time. With slow syncs that was fewer than a light load made, so
# its hints never drained, and a join waited for them without end.
# proof: engine/node/repair/handoff.c
# - ? HINT_WINDOW_BUSY
# + ? 1
name: hints_for_slow_syncs_hold_up_a_join
seed_offset: 20
duration: 70s
converge_within: 10m
cluster: {nodes: 4, founders: 3, auto_commit_after: 0, partitions: 16}
clients:
  - {count: 8, preload: true, nodes: n1 n2, key_prefix: data, keys: 300, value_size: 2KiB,
     values: random}
  - {name: small, start: 1s, count: 6, nodes: n1 n2, key_prefix: small, rate: 40, keys: 3000,
     mix: {get: 2, incr: 2, reset: 1, remove: 1}}
  - {name: large, start: 1s, count: 6, nodes: n1 n2, key_prefix: large, rate: 3, keys: 10,
     value_size: 8KiB, values: random, mix: {get: 1, set: 2}}
faults:
  - {at: 5s, kind: disk, nodes: n3,
     disk: {sync_latency: 700ms, write_latency: 20ms, read_latency: 20ms}}
  - {at: 10s, for: 3s, kind: stop, nodes: n3}
  - {at: 25s, kind: join, nodes: n4}
  # This has an effect only if the move ends while the clients run.
  - {at: 25s, kind: clock_step, nodes: n1, by: 1ms, when: {mark: move_ended, node: n4}}
expect:
  figures: [{figure: faults_without_effect, at_most: 0}]
