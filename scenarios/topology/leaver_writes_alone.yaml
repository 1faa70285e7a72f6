# With w = 1 a member acknowledges writes alone. One that is removed while it is cut off does not
# know that. The others must not answer reads without it before it does, or is given up.
name: leaver_writes_alone
proves: a member that is removed while it is cut off acknowledges no write that the others miss
duration: 9s
cluster:
  nodes: 4
  partitions: 16
  keyspace: {n: 3, r: 3, w: 1, sloppy: false}
  suspect_after: 500ms
  dead_after: 500ms
  anti_entropy_interval: 100ms
clients:
  - {name: far, nodes: n1, failover: false, rate: 50, start: 1s, keys: 20, mix: {set: 1}}
  - {name: near, nodes: n2 n3 n4, rate: 50, start: 500ms, keys: 20, mix: {read: 1}}
faults:
  - {at: 1s, for: 7s, kind: partition, groups: [n1 far, rest]}
  - {at: 1500ms, kind: leave, nodes: n1}
expect: {stale_reads: checked}
