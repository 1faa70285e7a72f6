# A node joins, one gets another weight, and one leaves. The procedure is in
# docs/topology.md#adding-a-node.
name: cluster_grows_and_shrinks
proves: joining, reweighing and leaving fail no request
duration: 6m
cluster:
  nodes: 4
  founders: 3
  partitions: 256
  step_cost: {low: 20us}
  work_cost: {entry: 3us, kibibyte: 2us}
network: {link: {bandwidth: 100MiB}}
disk: {bandwidth: 200MiB, sync_latency: {low: 5ms}}
clients:
  - {name: loader, count: 16, preload: true, keys: 100000, values: random, nodes: "n1 n2"}
  - {name: web, count: 8, nodes: "n2 n3", start: 30s, rate: 100, keys: 100000, values: random,
     mix: {set: 6, get: 3, remove: 1}}
faults:
  - {at: 1m, kind: join, nodes: n4}
  - {at: 150s, kind: reweigh, nodes: n2}
  - {at: 4m, kind: leave, nodes: n1}
expect:
  figures:
    - {figure: keys, at_least: 100000}
    - {figure: requests_unanswered, clients: web, at_most: 0}
    - {figure: writes_lost, at_most: 0}
    - {figure: move_milliseconds_max, at_most: 30s}
    - {figure: converged_after_milliseconds, at_most: 60s}
