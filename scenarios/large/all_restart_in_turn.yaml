# Every node stops and starts under load, five in each second.
name: all_restart_in_turn
proves: a rolling restart of 300 nodes leaves no request unanswered
duration: 72s
cluster: {nodes: 300, partitions: 1024}
clients:
  - {name: client, count: 10, node: any, start: 5s, rate: 100, keys: 2000, retries: 2, mix: {get: 2, set: 2, read: 1, put: 1, remove: 1}}
faults:
  - {at: 10s, kind: rolling_restart, nodes: all, period: 200ms, for: 100ms}
expect:
  figures:
    - {figure: restarts, at_least: 300}
    - {figure: answered_permille, at_least: 1000}
    - {figure: halts, at_most: 0}
