# Gateways on both sides count by script, while links, processes and power fail.
name: rate_limit_by_script
proves: a limit of 100 in a linearizable keyspace admits at most 100, under any of these faults
duration: 8s
spelling: scripts
cluster:
  scripts: true
  nodes: 3
  keyspace: {linearizable: true}
  request_timeout: 500ms
  gossip_interval: 100ms
  suspect_after: 400ms
  dead_after: 500ms
clients:
  - {application: rate_limit, limit: 100, window: 60s, count: 6, node: any, rate: 80, keys: 2}
faults:
  - {at: 500ms, for: 7s, kind: random, every: 500ms, lasting: 600ms, kinds: [partition, crash, pause, cut]}
expect:
  figures:
    - {figure: rate_limit_overshoot_max, at_most: 0}
    - {figure: rate_limit_admitted, at_least: 150}
  marks: [update_runs_calls]
