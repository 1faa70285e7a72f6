# A dead leaver takes its hints along, and the owners do not compare before it goes.
#
# Made by dunlin-sim shrink from scenarios/drawn/leaver_and_its_hints.yaml, seed 14. It failed by
# lost_writes: write #1 to k211 was acknowledged at 0.703465 s and is gone, although faults may
# take fewer copies than it was acknowledged with
name: leaver_hints_not_made_up
duration: 2270ms
cluster:
  nodes: 5
  keyspace: {n: 2}
  gossip_interval: 80ms
  suspect_after: 250ms
  dead_after: 250ms
disk:
  unsynced: lost
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 20ms}
clients:
  - {name: loyal, count: 1, keys: 1000}
operations:
  - {at: 700ms, client: loyal1, node: n2, set: k211}
faults:
  - {at: 100ms, kind: disk_snapshot, nodes: n2, for: 100ms}
  - {at: 100ms, kind: partition, for: 600ms, groups: ["n1 n2 loyal1", "n3 n4 n5"]}
  - {at: 710ms, kind: stop, nodes: n1}
  - {at: 710ms, kind: disk_rollback, nodes: n2, for: 10ms}
  - {at: 700ms, kind: leave, nodes: n1}
network: {link: {latency: {low: 300us}}}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: hints_stored, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 3}
