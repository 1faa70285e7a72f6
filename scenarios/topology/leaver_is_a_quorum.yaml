# A node is removed while it is cut off with its clients, for longer than the administrator's
# patience. Nothing would fence it once it is given up, and it can read or write alone.
name: leaver_is_a_quorum
proves: with r or w of 1, no commit gives up a node that may only be cut off
duration: 11s
cluster:
  nodes: 4
  partitions: 8
  keyspace: {n: 3, sloppy: false, <<: {one_of: [{r: 1, w: 3}, {r: 3, w: 1}]}}
  request_timeout: 200ms
  gossip_interval: 80ms
  suspect_after: 250ms
  dead_after: 250ms
clients:
  - {name: far, nodes: n1, failover: false, rate: 20, start: 1s, keys: 10, mix: {read: 3, put: 1}}
  - {name: near, nodes: n2 n3 n4, rate: 20, start: 500ms, keys: 10, mix: {read: 1, put: 3}}
faults:
  - {at: 1s, for: 9500ms, kind: partition, groups: [n1 far, rest]}
  - {at: 1500ms, kind: leave, nodes: n1}
expect: {activity: measured, stale_reads: checked}
