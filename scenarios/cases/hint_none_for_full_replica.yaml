# Nobody stands in for a replica whose disk is full.
#
# Made by dunlin-sim shrink from scenarios/disks/full_replicas.yaml, seed 1. It failed by figures:
# availability_permille of the run is 833, and at least 1000 is expected
name: hint_none_for_full_replica
duration: 73ms
converge_within: 60s
cluster: {nodes: 4, store: {sync: always, log_segment: 8KiB}}
clients:
  - {name: client, count: 1}
operations:
  - {at: 10ms, client: client1, put: k0, size: 6400}
  - {at: 20ms, client: client1, put: k10, size: 6400}
  - {at: 70ms, client: client1, put: k1}
faults:
  - {at: 10ms, kind: disk, nodes: "n3 n4", disk: {capacity: 1KiB}}
expect: {figures: [{figure: availability_permille, at_least: 1000}]}
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
reaches:
  - {figure: writes, at_least: 2}
  - {figure: reads, at_least: 3}
  - {figure: hints_stored, at_least: 3}
  - {figure: disk_errors, at_least: 7}
