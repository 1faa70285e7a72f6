# An owner whose disk is full refuses a write instead of handing it on.
#
# Made by dunlin-sim shrink from scenarios/disks/full_replicas.yaml, seed 1. It failed by figures:
# availability_permille of the run is 833, and at least 1000 is expected
# proof: engine/node/coordinator/coordinator_put_mint.c
# - !coordinator_hand_over(node, request)
# + true
name: fault_full_owner_refuses
duration: 31ms
converge_within: 60s
cluster: {nodes: 3, store: {sync: always, log_segment: 8KiB}, keyspace: {dw: 0}}
clients:
  - {name: client, count: 1}
operations:
  - {at: 10ms, client: client1, put: k8, size: 6400}
  - {at: 20ms, client: client1, put: k8, size: 6400}
  - {at: 30ms, client: client1, node: n3, put: k8}
faults:
  - {at: 10ms, kind: disk, nodes: n3, disk: {capacity: 1KiB}}
expect: {figures: [{figure: availability_permille, at_least: 1000}]}
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
reaches:
  - {figure: writes, at_least: 2}
  - {figure: reads, at_least: 3}
  - {figure: disk_errors, at_least: 2}
