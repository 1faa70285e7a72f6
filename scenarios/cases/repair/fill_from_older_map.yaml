# n2 syncs slowly, so it has the map of a move in memory long before it has it on disk. No next
# replica may stream from it meanwhile.
# proof: tests/planted/fill_from_older_map.patch
name: fill_from_older_map
duration: 4s
cluster: {nodes: 4, partitions: 16, keyspace: {n: 3, r: 2, w: 2, sloppy: false, dw: 0}}
clients: [{rate: 10, keys: 8, nodes: n3}]
faults:
  - {at: 900ms, for: 2s, kind: disk, nodes: n2, disk: {sync_latency: {low: 400ms}}}
  - {at: 1s, kind: leave, nodes: n1}
expect: {marks: [catch_up_waits]}
