# A backup read its tables at 16 MiB a second at least. On a slower disk each write waited behind
# such reads, and a load below the capacity was refused until the backup had ended.
# proof: engine/node/core/bulk_rate.c
# - stream_brake_note_queue(&rate->brakes[work]);
# + stream_brake_note_queue(&rate->brakes[BULK_REPAIR]);
name: backup_starves_writes
duration: 16s
converge_within: 900s
cluster: {nodes: 3}
disk: {bandwidth: 10MiB}
clients:
  - {count: 6, start: 2s, rate: 35, keys: 2000, stored: true, value_size: 50KiB, values: random,
     mix: {set: 1}}
faults: [{at: 4s, kind: backup, nodes: n3}]
expect:
  availability: measured
  figures: [{figure: writes_refused, at_most: 0}]
