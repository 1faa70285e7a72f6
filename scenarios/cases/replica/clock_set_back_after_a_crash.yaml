# n1 forwards a write to n3, crashes, and starts with its clock set back. It can reach only n2,
# which has missed that write. Its next write must still get the later timestamp.
# proof: engine/node/replica/clock_lead.c
# - return node->config.clock_bound.nanoseconds
# + return 0
name: clock_set_back_after_a_crash
duration: 8s
cluster:
  nodes: 3
  keyspace: {n: 2, r: 2, w: 1, sloppy: false, dw: 0}
  partitions: 1
  store: {sync: always}
clients:
  - {name: a, count: 1, keys: 2, key_prefix: k}
operations:
  - {at: 2s, client: a1, node: n1, set: k1}
  - {at: 3800ms, client: a1, node: n1, set: k0}
  - {at: 5200ms, client: a1, node: n1, set: k0}
  - {at: 7500ms, client: a1, node: n1, get: k0}
faults:
  - {at: 2100ms, kind: crash, nodes: n2, for: 1900ms, how: kill}
  - {at: 3900ms, kind: crash, nodes: n1, for: 100ms, how: kill}
  - {at: 3900ms, kind: crash, nodes: n3, for: 2s, how: kill}
  - {at: 3950ms, kind: clock_step, nodes: all, by: -10s}
expect: {activity: off, marks: [write_awaits_clock_bound, start_awaits_clock_bound]}
reaches:
  - {figure: writes, at_least: 3}
