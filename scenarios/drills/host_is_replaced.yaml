# Three machines run three nodes each. One is restarted as a whole. Then it is lost, and a new
# machine replaces it two minutes later. The procedures are in docs/machines.md.
name: host_is_replaced
proves: the loss of a machine with several nodes fails no request elsewhere, and loses no key
duration: 5m
cluster:
  nodes: 12
  founders: 9
  partitions: 256
  step_cost: {low: 20us}
  work_cost: {entry: 3us, kibibyte: 2us}
  node_settings:
    - {nodes: "n1..n3", host: h1}
    - {nodes: "n4..n6", host: h2}
    - {nodes: "n7..n9", host: h3}
    - {nodes: "n10..n12", host: h4}
network: {link: {bandwidth: 100MiB}}
disk: {bandwidth: 200MiB, sync_latency: {low: 5ms}}
clients:
  - {name: loader, count: 16, preload: true, keys: 100000, values: random, nodes: "n1 n4"}
  - {name: web, count: 6, nodes: "n1..n6", start: 30s, rate: 50, keys: 100000, values: random,
     mix: {set: 6, get: 3, remove: 1}}
faults:
  - {at: 40s, for: 5s, kind: stop, nodes: "n7..n9"}
  - {at: 1m, kind: crash, how: power, nodes: "n7..n9"}
  - {at: 3m, kind: replace, from: n7, to: n10}
  - {at: 3m, kind: replace, from: n8, to: n11}
  - {at: 3m, kind: replace, from: n9, to: n12}
expect:
  figures:
    - {figure: keys, at_least: 100000}
    - {figure: requests_unanswered, clients: web, at_most: 0}
    - {figure: writes_lost, at_most: 0}
    - {figure: move_milliseconds_max, at_most: 90s}
    - {figure: converged_after_milliseconds, at_most: 60s}
