# fails by: regular_reads
# n1 saves its last timestamp at 2 s, and forwards a write to n3 before the next save is due. It
# restarts with its clock set back, and can reach only n2, which has missed that write. So its next
# write gets an earlier timestamp, and loses to the first when n3 returns.
name: clock_set_back_after_a_crash
duration: 8s
cluster:
  nodes: 3
  keyspace: {n: 2, r: 2, w: 1, sloppy: false}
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
expect: {activity: off}
