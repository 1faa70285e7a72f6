# Proves that nodes find and repair each other however far apart they are, also where an operator
# wants requests to be given up soon: a request may take 250 ms here, and a link needs 400 ms to
# open and greet.
name: distant_nodes
proves: nodes link and repair however soon requests are given up
duration: 16s
converge_within: 60s
cluster:
  nodes: 4
  keyspace: {n: 3, r: 1, w: 1}
  request_timeout: 250ms
  suspect_after: 1s
  dead_after: 2s
  handoff_interval: 500ms
  anti_entropy_interval: 3s
network: {link: {latency: {low: 80ms, high: 120ms}}}
clients:
  - {name: client, count: 8, rate: 40, start: 3s, timeout: 2s, keys: 50, mix: {get: 2, set: 2, remove: 1, put: 2}}
faults:
  - {at: 4s..6s, for: 3s, kind: partition, groups: [random, rest]}
  - {at: 10s..12s, for: 1s, kind: crash, nodes: random}
expect:
  figures:
    - {figure: attempts_succeeded_permille, at_least: 900}
    - {figure: hints_delivered, at_least: 1}
