# n1 is given up, and comes back from an old and damaged disk. The operator has given up its only
# copies with it, so others may answer for them.
# proof: harness/run/watch/run_lost_keys.c
# - !node_set_has(truth_given_up(run->history), host)
# + true
name: given_up_node_returns_damaged
seed_offset: 12
duration: 1203ms  # n1 starts again while its removal is being committed
cluster: {keyspace: {n: 1, r: 1, w: 1}, partitions: 4, store: {memtable: 2KiB}}
clients: [{name: writer, count: 1, think_time: 5ms, stop: 300ms, keys: 30, mix: {set: 1}}]
faults:
  - {at: 500ms, kind: live_snapshot, nodes: n1}
  - {at: 900ms, kind: disk, nodes: n2, disk: {sync_latency: 66ms}}
  - {at: 900ms, kind: link, from: n2, to: all, link: {latency: 7ms}}
  - {at: 1s, kind: lose, nodes: n1}
  - {at: 1010ms, kind: disk_rollback, nodes: n1, for: 10ms}
  - {at: 1015ms, kind: bit_rot, nodes: n1, files: table, bits: 4}
expect: {activity: off}
