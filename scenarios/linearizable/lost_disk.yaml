# One replica after the other comes back empty, and so without its promises.
name: lost_disk
proves: a replica that has lost its disk breaks no promise
duration: 10s
cluster:
  nodes: 3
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
  - {at: 2s, for: 50ms, kind: disk_wipe, nodes: n1}
  - {at: 2s, for: 1s, kind: partition, groups: [n1, n2]}
  - {at: 6s, for: 50ms, kind: disk_wipe, nodes: n2}
  - {at: 6s, for: 1s, kind: partition, groups: [n2, n3]}
expect:
  linearizability: checked
  ballots: checked
  marks: [ballot_without_vote]
