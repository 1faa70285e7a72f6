# Each node is down in turn, for longer than it takes to notice.
name: one_down
proves: linearizable keys are served while one replica is down, also right after a restart
duration: 10s
cluster:
  nodes: 3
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
  - {at: 1s, for: 2s, kind: crash, nodes: n1}
  - {at: 4s, for: 2s, kind: crash, how: power, nodes: n2}
  - {at: 7s, for: 2s, kind: stop, nodes: n3}
expect:
  availability: checked
  linearizability: checked
  marks: [proposal_chosen]
