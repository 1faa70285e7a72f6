# A backup read each chunk of 512 KiB at once. On a slow disk the writes waited for seconds behind
# each read, and most of a load below the capacity was refused.
# proof: engine/node/admin/node_backup.c
# - backup_piece_bytes(&backup->piece), node->effects));
# + BACKUP_CHUNK_BYTES, node->effects));
name: backup_reads_a_slow_disk
duration: 20s
converge_within: 900s
cluster: {nodes: 3}
disk: {bandwidth: 256KiB}
clients:
  - {count: 6, start: 2s, rate: 30, keys: 3000, stored: true, value_size: 1000, values: random,
     mix: {set: 1}}
faults: [{at: 4s, kind: backup, nodes: all}]
expect:
  availability: measured
  figures: [{figure: writes_refused, at_most: 0}]
