# The keyspace goes from two replicas to three. The procedure is in
# docs/topology.md#changing-the-replication-factor.
name: n_is_raised
proves: raising n fails no request
duration: 3m
cluster:
  nodes: 4
  partitions: 256
  step_cost: {low: 20us}
  work_cost: {entry: 3us, kibibyte: 2us}
  keyspace: {n: 2, r: 1, w: 2}
network: {link: {bandwidth: 100MiB}}
disk: {bandwidth: 200MiB, sync_latency: {low: 5ms}}
clients:
  - {name: loader, count: 16, preload: true, keys: 100000, values: random, nodes: "n1 n2"}
  - {name: web, count: 8, nodes: all, start: 30s, rate: 100, keys: 100000, values: random,
     mix: {set: 6, get: 3, remove: 1}}
faults:
  - {at: 1m, kind: keyspaces, cluster: {keyspace: {n: 3, r: 2, w: 2}}}
expect:
  figures:
    - {figure: keys, at_least: 100000}
    - {figure: requests_unanswered, clients: web, at_most: 0}
    - {figure: writes_lost, at_most: 0}
    - {figure: move_milliseconds_max, at_most: 30s}
    - {figure: converged_after_milliseconds, at_most: 60s}
