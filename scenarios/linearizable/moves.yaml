# Keys move to a joining node and away from a leaving one, while owners are cut off and compete.
name: moves
proves: a linearizable key keeps one order while it moves
duration: 10s
cluster:
  nodes: 5
  founders: 4
  partitions: 16
  keyspace: {linearizable: true}
  request_timeout: 500ms
  gossip_interval: 100ms
  suspect_after: 400ms
  dead_after: 500ms
  anti_entropy_interval: 500ms
clients:
  - {count: 6, node: any, think_time: 5ms..60ms, keys: 6, value_size: 16,
     mix: {get: 4, reset: 1, remove: 2, incr: 4, setnx: 2, getdel: 1, cas: 3, delifeq: 1, watch: 2}}
faults:
  - {at: 1s, kind: join, nodes: n5}
  - {at: 4s, kind: leave, nodes: n1}
  - {at: 7s, kind: keyspaces, cluster: {keyspace: {n: 4, linearizable: true}}}
  - {at: 1s, for: 8s, kind: random, every: 500ms, lasting: 600ms, kinds: [cut, flap, pause]}
expect:
  linearizability: checked
  ballots: checked
