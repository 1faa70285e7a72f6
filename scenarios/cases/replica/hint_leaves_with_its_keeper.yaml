# A member that leaves does not wait for members that are down, and takes their hints along.
#
# Made by dunlin-sim shrink from scenarios/topology/leaver_keeps_hints.yaml, seed 1. It failed by
# lost_writes: write #1 to k506 was acknowledged at 0.071870 s and is gone, although faults may
# take fewer copies than it was acknowledged with
# proof: engine/node/replica/readiness.c
# - return leaves(node);
# + return false;
# scenario: topology/leaver_keeps_hints by lost_writes
name: hint_leaves_with_its_keeper
duration: 7700300us
converge_within: 60s
cluster: {nodes: 3, partitions: 1, keyspace: {n: 2, dw: 0}}
clients:
  - {name: client, count: 1, keys: 2000, context: none}
operations:
  - {at: 20ms, client: client1, node: n2, put: k506}
faults:
  - {at: 10ms, kind: partition, for: 90300us, groups: [n3, "n1 n2"]}
  - {at: 100ms, kind: disk_wipe, nodes: n2}
  - {at: 100ms, kind: partition, groups: [n1, n3]}
  - {at: 100ms, kind: leave, nodes: n1}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  unsynced: lost
  sync_latency: {low: 1ms}
network: {link: {latency: {low: 300us}}}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: hints_stored, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
