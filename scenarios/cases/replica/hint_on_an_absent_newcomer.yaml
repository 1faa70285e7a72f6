# n5 runs, but the map does not have its disk yet. It must take no hint: it is then removed at once,
# and its hint would have been the last copy of a write, because the move to n1 is cancelled.
# proof: engine/node/replica/merge.c
# - return node->is_absent ||
# + return
name: hint_on_an_absent_newcomer
duration: 66380786us
converge_within: 33m
seed_offset: 925879
cluster:
  nodes: 5
  founders: 4
  partitions: 16
  keyspace: {n: 1, dw: 0}
  store: {log_segment: 64KiB, compression: none}
network: {link: {latency: {low: 300us}}}
disk:
  read_latency: {parts: [{weight: 9, low: 1ms, high: 20ms}, {low: 100ms, high: 700ms}]}
  unsynced: lost
  sync_latency: {low: 112us}
clients:
  - {name: client, count: 12}
operations:
  - {at: 2390900us, client: client1, node: n1, set: k42, size: 1600}
faults:
  - {at: 1600ms, kind: join, nodes: n5}
  - {at: 1800ms, kind: crash, nodes: n4, for: 450ms}
  - {at: 2s, kind: reweigh, nodes: n1}
  - {at: 2411640us, kind: leave, nodes: n1}
  - {at: 2411640us, kind: crash, nodes: n5}
  - {at: 39252426us, kind: leave, nodes: n5}
expect: {activity: off}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
