# n2 takes writes with n1 as its stand-in. n1 owns nothing: there is one partition. It stops and is
# removed, and n2 has lost its disk by then.
name: leaver_keeps_the_other_copy
proves: a dead leaver is waited for when its hint may be all that is left of a write
duration: 6s
cluster:
  nodes: 4
  keyspace: {n: 2, r: {one_of: [1, 2]}, w: 2, sloppy: true}
  partitions: 1
  request_timeout: 150ms
  gossip_interval: 80ms
  suspect_after: 250ms
  dead_after: 250ms
  store: {sync: always}
clients:
  - {name: loyal, nodes: n1, failover: false, rate: 50, start: 1s, stop: 1400ms, keys: 100, mix: {set: 1}}
faults:
  - {at: 500ms, for: 1100ms, kind: partition, groups: [n1 n2 loyal, rest]}
  - {at: 1450ms, for: 4s, kind: stop, nodes: n1}
  - {at: 1500ms, for: 50ms, kind: disk_wipe, nodes: n2}
  - {at: 1700ms..2500ms, kind: leave, nodes: n1}
