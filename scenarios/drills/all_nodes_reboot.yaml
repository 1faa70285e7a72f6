# Each node in turn is stopped for two minutes, as for a reboot. The procedure is in
# docs/deploy.md#stopping-and-restarting.
name: all_nodes_reboot
proves: a rolling restart fails no request
duration: 10m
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
     retries: 1, mix: {set: 6, get: 3, remove: 1}}
faults:
  - {at: 1m, for: 2m, kind: rolling_restart, nodes: all, period: 150s}
expect:
  figures:
    - {figure: keys, at_least: 100000}
    - {figure: requests_unanswered, clients: web, at_most: 0}
    - {figure: writes_lost, at_most: 0}
    - {figure: converged_after_milliseconds, at_most: 60s}
