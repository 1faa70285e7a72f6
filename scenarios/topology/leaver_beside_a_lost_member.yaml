# Only n1 and n2 have some writes. n2 is given up, and n1 is down when it is removed. The others
# must wait for n1.
name: leaver_beside_a_lost_member
proves: a member that is given up counts against the copies that a move can spare
duration: 7s
cluster:
  nodes: 5
  keyspace: {n: 3, r: 2, w: 2, sloppy: false}
  partitions: 8
  request_timeout: 200ms
  gossip_interval: 80ms
  suspect_after: 250ms
  dead_after: 250ms
  handoff_interval: 300ms
  store: {sync: always}
clients:
  - {name: loyal, count: 2, nodes: n1, failover: false, rate: 50, start: 300ms, stop: 1400ms, keys: 1000, mix: {set: 1}}
faults:
  - {at: 500ms, for: 1100ms, kind: partition, groups: [n1 n2 loyal, rest]}
  - {at: 1500ms, for: 5s, kind: stop, nodes: n1}
  - {at: 1550ms, kind: lose, nodes: n2}
  - {at: 1600ms..2s, kind: leave, nodes: n1}
