# A machine is gone, and another one replaces it five minutes later. All keys are written meanwhile,
# so each has a hint. The machines are busy, so a pass over the hints takes longer than a dial of
# the dead node. The procedure is in docs/runbook.md#the-machine-is-gone.
name: machine_is_replaced
proves: a dead node is replaced, also when many hints wait for it
duration: 8m
cluster:
  nodes: 4
  founders: 3
  partitions: 256
  step_cost: {low: 20us}
  work_cost: {entry: 10us, kibibyte: 2us}
network: {link: {bandwidth: 100MiB}}
disk: {bandwidth: 200MiB, sync_latency: {low: 5ms}}
clients:
  - {name: loader, nodes: n1, start: 70s, stop: 121s, rate: 2000, gaps: even, keys: 100000,
     distribution: sequential, values: random, mix: {set: 1}}
  - {name: web, count: 8, nodes: "n1 n2", start: 30s, rate: 100, keys: 100000, values: random,
     mix: {set: 6, get: 3, remove: 1}}
faults:
  - {at: 1m, kind: crash, nodes: n3}
  - {at: 6m, kind: replace, from: n3, to: n4}
expect:
  figures:
    - {figure: keys, at_least: 100000}
    - {figure: requests_unanswered, clients: web, at_most: 0}
    - {figure: writes_lost, at_most: 0}
    - {figure: move_milliseconds_max, at_most: 90s}
    - {figure: converged_after_milliseconds, at_most: 60s}
