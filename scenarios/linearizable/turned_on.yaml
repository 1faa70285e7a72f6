# The default keyspace becomes linearizable under load, and stops being so again.
name: turned_on
proves: a keyspace is linearizable from the end of the change, and loses nothing on the way
duration: 10s
cluster:
  nodes: 4
  partitions: 16
  request_timeout: 500ms
  gossip_interval: 100ms
  suspect_after: 400ms
  dead_after: 500ms
  anti_entropy_interval: 500ms
clients:
  - {count: 6, node: any, think_time: 5ms..60ms, keys: 6, value_size: 16,
     mix: {get: 4, reset: 1, remove: 2, incr: 4, setnx: 2, getdel: 1, cas: 3, delifeq: 1}}
  - {count: 2, think_time: 20ms..60ms, keys: 6, value_size: 16, stop: 2s, mix: {put: 1, read: 1}}
faults:
  - {at: 2s, kind: keyspaces, cluster: {keyspace: {linearizable: true}}}
  - {at: 8s, kind: keyspaces, cluster: {keyspace: {linearizable: false, atomicity: best_effort}}}
  - {at: 1500ms, for: 6s, kind: random, every: 700ms, lasting: 400ms, kinds: [cut, pause, crash]}
expect:
  ballots: checked
  marks: [proposal_chosen]
