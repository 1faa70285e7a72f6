# A disk is full for three minutes. The procedure is in docs/runbook.md#a-disk-is-full-or-failing.
name: disk_fills_up
proves: a full disk fails no request, and its node catches up when it has space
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
  - {at: 1m, for: 3m, kind: disk, nodes: n3, disk: {capacity: 1MiB, reports_free_space: true}}
expect:
  figures:
    - {figure: keys, at_least: 100000}
    - {figure: requests_unanswered, clients: web, at_most: 0}
    - {figure: writes_lost, at_most: 0}
    - {figure: converged_after_milliseconds, at_most: 60s}
    - {figure: hints_stored, at_least: 1000}
