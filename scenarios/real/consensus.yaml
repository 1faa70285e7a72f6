# scripts/checks/check-consensus runs this with more load, until a million operations are judged.
name: consensus
proves: linearizable keys keep one order through kills, pauses, partitions, a lost disk and moves
duration: 30s
cluster:
  nodes: 5
  founders: 4
  partitions: 16
  keyspace: {linearizable: true}
  request_timeout: 1s
  gossip_interval: 200ms
  suspect_after: 600ms
  dead_after: 1s
  anti_entropy_interval: 1s
clients:
  - {count: 24, node: any, rate: 100, start: 1s, keys: 40, value_size: 16,
     mix: {get: 4, reset: 1, remove: 1, incr: 3, setnx: 1, getdel: 1, cas: 3, delifeq: 1, watch: 2}}
faults:
  - {at: {between: 3s..8s}, kind: join, nodes: n5}
  - {at: {between: 11s..15s}, for: 200ms, kind: disk_wipe, nodes: {one_of: [n2, n3]}}
  - {at: {between: 18s..22s}, kind: leave, nodes: n1}
  - repeat: 8..10
    of:
      at: {between: 2s..27s}
      for: {between: 100ms..2s}
      <<:
        one_of:
          - {kind: {one_of: [crash, pause]}, nodes: random}
          - {kind: partition, groups: [random, rest]}
          - {kind: partition, shape: bridge}
        weights: [4, 1, 1]
expect:
  linearizability: checked
