# One replica is wiped, and a backup meets bit rot in the other before its node has noticed.
# proof: harness/faults/backup_copy.c
# - lost > 0 && truth_have_last_copies(history, key, harmed, span)
# + false
name: backup_finds_the_last_copy_rotten
seed_offset: 4
duration: 3s
cluster: {nodes: 3, keyspace: {n: 2, r: 1, w: 2}, partitions: 4, store: {block: 512}}
clients: [{name: writer, count: 1, think_time: 1ms, stop: 500ms, mix: {set: 1}}]
faults:
  - {at: 600ms, kind: checkpoint, nodes: all}
  - {at: 1s, kind: bit_rot, nodes: n1, files: table, bits: 4}
  - {at: 1s, kind: disk_wipe, nodes: n3, for: 1ms}
  - {at: 1s, kind: link, from: n1, to: n3, link: {latency: 16ms}}
  - {at: 1s, kind: disk, nodes: n1, disk: {read_latency: 14ms}}
  - {at: 1177ms, kind: backup, nodes: n2}
