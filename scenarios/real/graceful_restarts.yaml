# A client whose node stops finds its connection closed, and asks the next node.
name: graceful_restarts
proves: while nodes restart one after the other, no running node fails a request
duration: 10s
cluster: {nodes: 3, gossip_interval: 200ms, handoff_interval: 500ms, anti_entropy_interval: 1s}
clients:
  - {count: 6, start: 300ms, rate: 200, keys: 200, retries: 3, mix: {get: 2, set: 3, remove: 1}}
faults:
  - {at: 1s, for: 300ms, kind: rolling_restart, nodes: all, period: 3s}
expect:
  durability: checked
  figures:
    - {figure: failures_at_running_nodes, at_most: 0}
    - {figure: requests_unanswered, at_most: 0}
    - {figure: halts, at_most: 0}
