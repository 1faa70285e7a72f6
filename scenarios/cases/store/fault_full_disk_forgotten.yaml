# A full disk refuses no writes.
#
# Made by dunlin-sim shrink from scenarios/disks/disk_full.yaml, seed 1. It failed by figures:
# writes_refused_for_space of the run is 0, and at least 1 is expected
# proof: engine/store/store.c
# - return !store->live->started || trouble_refuses_writes(&store->live->troubles) ||
# + return !store->live->started ||
name: fault_full_disk_forgotten
duration: 42ms
converge_within: 60s
cluster: {nodes: 1, keyspace: {dw: 0}, forms_first: false}
clients:
  - {name: client, count: 2}
operations:
  - {at: 10ms, client: client1, put: k0, size: 6400}
  - {at: 40ms, client: client2, put: k1}
faults:
  - {at: 10ms, kind: disk, nodes: n1, disk: {capacity: 1KiB}}
expect: {figures: [{figure: writes_refused_for_space, at_least: 1}]}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 20ms}
  unsynced: lost
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 2}
  - {figure: disk_errors, at_least: 2}
