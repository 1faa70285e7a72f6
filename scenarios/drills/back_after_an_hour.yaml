# A node is off for an hour, and comes back with its disk. The procedure is in
# docs/runbook.md#it-comes-back-with-its-disk.
name: back_after_an_hour
proves: a node that was away for an hour catches up under load
duration: 63m
cluster:
  nodes: 3
  partitions: 256
  step_cost: {low: 20us}
  work_cost: {entry: 3us, kibibyte: 2us}
network: {link: {bandwidth: 100MiB}}
disk: {bandwidth: 200MiB, sync_latency: {low: 5ms}}
clients:
  - {name: loader, count: 16, preload: true, keys: 100000, values: random, nodes: "n1 n2"}
  - {name: web, count: 8, nodes: "n1 n2", start: 30s, rate: 25, keys: 100000, values: random,
     mix: {set: 6, get: 3, remove: 1}}
faults:
  - {at: 1m, for: 1h, kind: crash, nodes: n3, how: power}
expect:
  figures:
    - {figure: keys, at_least: 100000}
    - {figure: requests_unanswered, clients: web, at_most: 0}
    - {figure: writes_lost, at_most: 0}
    - {figure: converged_after_milliseconds, at_most: 60s}
