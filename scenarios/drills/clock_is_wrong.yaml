# A clock is an hour ahead for three minutes, and is then corrected. A node takes a leap of its
# clock for a pause, and refuses writes for half a second. The procedure is in
# docs/runbook.md#a-clock-is-wrong.
name: clock_is_wrong
proves: a wrong clock loses no write, and fails requests only for a moment
duration: 6m
cluster:
  nodes: 3
  partitions: 256
  step_cost: {low: 20us}
  work_cost: {entry: 3us, kibibyte: 2us}
network: {link: {bandwidth: 100MiB}}
disk: {bandwidth: 200MiB, sync_latency: {low: 5ms}}
clients:
  - {name: loader, count: 16, preload: true, keys: 100000, values: random, nodes: "n1 n2"}
  - {name: web, count: 8, nodes: all, start: 30s, rate: 100, keys: 100000, values: random,
     mix: {set: 6, get: 3, remove: 1}}
faults:
  - {at: 1m, kind: clock_step, nodes: n3, by: 1h}
  - {at: 4m, kind: clock_step, nodes: n3, by: -1h}
expect:
  figures:
    - {figure: keys, at_least: 100000}
    - {figure: requests_unanswered, clients: web, at_most: 20}
    - {figure: writes_lost, at_most: 0}
    - {figure: converged_after_milliseconds, at_most: 60s}
