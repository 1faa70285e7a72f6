# A new prefix takes keys from the default keyspace and from that of one database, which has fewer
# replicas. Each part must move from the replicas that it had.
name: prefix_across_databases
proves: a new keyspace loses no key of a database that had a keyspace of its own
duration: 8s
converge_within: 60s
cluster:
  nodes: 5
  partitions: 16
  keyspace: {sloppy: false}
  keyspaces: [&single {name: single, database: 1, n: 1, sloppy: false}]
clients:
  - {count: 2, node: any, start: 1s, rate: 60, keys: 20, mix: {set: 1, get: 4, remove: 1}}
  - {name: one, database: 1, count: 2, node: any, start: 1s, rate: 200, keys: 200, mix: {set: 1, get: 2}}
faults:
  - {at: 3s, kind: keyspaces, cluster: {keyspaces: [*single, {name: some, prefix: k1, n: 3, sloppy: false}]}}
  - {at: 6s, kind: keyspaces, cluster: {keyspaces: [*single, {name: some, prefix: k1, n: 5, sloppy: false}]}}
expect:
  figures:
    - {figure: availability_permille, clients: one, at_least: 1000}
