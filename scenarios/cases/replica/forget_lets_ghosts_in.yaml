# What was superseded and forgotten is taken in again when an old copy brings it.
#
# Made by dunlin-sim shrink from scenarios/disks/old_disk_forgotten_deletes.yaml, seed 1. It failed
# by resurrected_deletes: #1 is back under k0 although delete #2, acknowledged at 0.403335 s, had
# seen it
# proof: engine/node/replica/merge_objects.c
# - object_drop_superseded(received, local, horizon_known(node, &merge->place));
# scenario: disks/old_disk_forgotten_deletes by resurrected_deletes regular_reads
name: forget_lets_ghosts_in
duration: 4865ms
converge_within: 90s
cluster: {nodes: 3, request_timeout: 300ms, anti_entropy_interval: 500ms, keyspace: {dw: 0}}
clients:
  - {name: maker, count: 1}
  - {name: deleter, count: 1}
operations:
  - {at: 360ms, client: maker1, put: k0}
  - {at: 400ms, client: deleter1, delete: k0}
faults:
  - {at: 400ms, kind: disk_snapshot, nodes: n3}
  - {at: 4860ms, kind: disk_rollback, nodes: n3}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 20ms}
  unsynced: lost
reaches:
  - {figure: writes, at_least: 2}
  - {figure: reads, at_least: 2}
  - {figure: hints_stored, at_least: 1}
  - {figure: restarts, at_least: 2}
