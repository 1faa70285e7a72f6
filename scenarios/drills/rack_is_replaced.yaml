# One of three racks is lost. Its two nodes start with empty disks three minutes later. The
# procedure is in docs/runbook.md#a-node-is-down.
name: rack_is_replaced
proves: the loss of a rack fails no request elsewhere, and loses no key
duration: 6m
cluster:
  nodes: 6
  partitions: 256
  step_cost: {low: 20us}
  work_cost: {entry: 3us, kibibyte: 2us}
  node_settings:
    - {nodes: "n1 n2", rack: a}
    - {nodes: "n3 n4", rack: b}
    - {nodes: "n5 n6", rack: c}
network: {link: {bandwidth: 100MiB}}
disk: {bandwidth: 200MiB, sync_latency: {low: 5ms}}
clients:
  - {name: loader, count: 16, preload: true, keys: 100000, values: random, nodes: "n1 n2"}
  - {name: web, count: 8, nodes: "n1 n2 n3 n4", start: 30s, rate: 100, keys: 100000, values: random,
     mix: {set: 6, get: 3, remove: 1}}
faults:
  - {at: 1m, for: 3m, kind: disk_wipe, nodes: "n5 n6"}
expect:
  figures:
    - {figure: keys, at_least: 100000}
    - {figure: requests_unanswered, clients: web, at_most: 0}
    - {figure: writes_lost, at_most: 0}
    - {figure: converged_after_milliseconds, at_most: 60s}
