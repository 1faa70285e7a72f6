# One replica misses the increments of a second, and owners restart, while backups are taken.
name: backups
proves: a backup holds every increment of a linearizable counter that was acknowledged before it
duration: 4s
cluster:
  nodes: 3
  keyspace: {linearizable: true}
  partitions: 8
  request_timeout: 200ms
  gossip_interval: 100ms
  suspect_after: 300ms
  dead_after: 400ms
  anti_entropy_interval: 3s
clients:
  - {count: 3, rate: 90, start: 200ms, stop: 3s, keys: 10, mix: {incr: 3, get: 1}}
faults:
  - {at: 500ms, for: 1500ms, kind: partition, groups: [random, rest]}
  - {at: 2100ms, kind: backup, nodes: n1}
  - {at: 2600ms, for: 50ms, kind: crash, how: power, nodes: random}
  - {at: 2900ms, kind: backup, nodes: n2}
expect:
  linearizability: checked
  figures:
    - {figure: backups, at_least: 1}
