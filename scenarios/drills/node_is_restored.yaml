# A disk is lost, and its node is restored three minutes later, from a copy that is older still. The
# procedure is in docs/backup.md#restoring-a-node.
name: node_is_restored
proves: a restored node catches up, and brings no deleted key back
duration: 7m
cluster:
  nodes: 3
  partitions: 256
  step_cost: {low: 20us}
  work_cost: {entry: 3us, kibibyte: 2us}
network: {link: {bandwidth: 100MiB}}
disk: {bandwidth: 200MiB, sync_latency: {low: 5ms}}
clients:
  - {name: loader, count: 16, preload: true, keys: 100000, values: random, nodes: "n1 n2"}
  - {name: web, count: 8, nodes: "n1 n2", start: 30s, rate: 100, keys: 100000, values: random,
     mix: {set: 6, get: 3, remove: 1}}
faults:
  - {at: 40s, kind: checkpoint, nodes: n3}
  - {at: 2m, for: 3m, kind: restore, nodes: n3}
expect:
  figures:
    - {figure: keys, at_least: 100000}
    - {figure: requests_unanswered, clients: web, at_most: 0}
    - {figure: writes_lost, at_most: 0}
    - {figure: converged_after_milliseconds, at_most: 60s}
    - {figure: restores, at_least: 1}
