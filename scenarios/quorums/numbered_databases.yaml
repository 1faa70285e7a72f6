# Three applications use the same names in three databases, and one of them clears its own.
name: numbered_databases
proves: no command, walk, flush or repair takes a key of one database for that of another
duration: 5s
cluster:
  nodes: 4
  partitions: 16
  keyspace: {sloppy: false}
  keyspaces: [{name: exact, database: 15, linearizable: true}]
clients:
  - {name: carts, count: 2, node: any, keys: 20, rate: 40, mix: {put: 4, read: 4, delete: 1, keys: 1}}
  - {name: cache, database: 1, node: any, keys: 20, rate: 60, mix: {set: 9, get: 6, scan: 1, keys: 1, flush: 1}}
  - {name: locks, database: 15, count: 2, node: any, keys: 3, rate: 40, mix: {get: 2, cas: 2, watch: 1}}
faults:
  - {at: 1s, for: 1s, kind: crash, nodes: random}
  - {at: 3s, for: 500ms, kind: partition, groups: [random, rest]}
expect:
  figures:
    - {figure: availability_permille, clients: cache, at_least: 500}
    - {figure: availability_permille, clients: locks, at_least: 500}
