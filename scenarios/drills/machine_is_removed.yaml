# A machine is gone, and is removed three minutes later. The procedure is in
# docs/runbook.md#the-machine-is-gone.
name: machine_is_removed
proves: a dead node is removed, and the others take over its partitions
duration: 6m
cluster:
  nodes: 4
  partitions: 256
  step_cost: {low: 20us}
  work_cost: {entry: 3us, kibibyte: 2us}
network: {link: {bandwidth: 100MiB}}
disk: {bandwidth: 200MiB, sync_latency: {low: 5ms}}
clients:
  - {name: loader, count: 16, preload: true, keys: 100000, values: random, nodes: "n1 n2"}
  - {name: web, count: 8, nodes: "n1 n2 n4", start: 30s, rate: 100, keys: 100000, values: random,
     mix: {set: 6, get: 3, remove: 1}}
faults:
  - {at: 1m, kind: crash, nodes: n3, how: power}
  - {at: 4m, kind: leave, nodes: n3}
expect:
  figures:
    - {figure: keys, at_least: 100000}
    - {figure: requests_unanswered, clients: web, at_most: 0}
    - {figure: writes_lost, at_most: 0}
    - {figure: move_milliseconds_max, at_most: 30s}
    - {figure: converged_after_milliseconds, at_most: 60s}
