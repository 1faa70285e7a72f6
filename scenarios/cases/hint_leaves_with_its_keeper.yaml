# A member that leaves does not wait for members that are down, and takes their hints along.
#
# Made by dunlin-sim shrink from scenarios/leaver_keeps_hints.yaml, seed 1. It failed by
# lost_writes: write #1 to k11 was acknowledged at 1.803535 s and is gone, and nothing superseded
# it
name: hint_leaves_with_its_keeper
duration: 6200200us
converge_within: 60s
cluster:
  nodes: 5
  partitions: 256
  keyspace: {n: 2, r: 1, w: 1}
  suspect_after: 300ms
  dead_after: 500ms
  handoff_interval: 500ms
  anti_entropy_interval: 1s
  store: {sync: always}
clients:
  - {name: client, count: 1, request: {w: 2}}
operations:
  - {at: 1800ms, client: client1, put: k11}
faults:
  - {at: 250ms, kind: leave, nodes: n4}
  - {at: 1800ms, kind: crash, nodes: n5, for: 4400ms}
  - {at: 6200ms, kind: disk_wipe, nodes: n1, for: 100ms}
expect: {figures: []}
network: {link: {latency: {low: 300us}}}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 1ms}
  unsynced: lost
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: hints_stored, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
