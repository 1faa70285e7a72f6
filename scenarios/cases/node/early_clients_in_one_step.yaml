# A node restarts while its peers are silent, so a thousand clients connect before it takes any.
# It ran all their commands in one step.
# proof: engine/node/link_events.c
# - taken == EARLY_CLIENTS_PER_STEP_MAX ||
# + false ||
name: early_clients_in_one_step
duration: 2s
cluster: {nodes: 3, partitions: 16}
clients:
  - {count: 4, nodes: n1, failover: false, rate: 1200, start: 300ms, stop: 1200ms, timeout: 10s, mix: {get: 1}}
faults:
  - {at: 100ms, for: 1500ms, kind: pause, nodes: "n2 n3"}
  - {at: 150ms, for: 100ms, kind: crash, how: kill, nodes: n1}
expect: {longest_step: 5ms, activity: off}
reaches: [{figure: restarts, at_least: 1}]
