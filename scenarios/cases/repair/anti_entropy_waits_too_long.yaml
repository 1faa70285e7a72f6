# Anti-entropy waits a hundred times its interval. The replicas still agree in the end.
# proof: engine/node/repair/anti_entropy_schedule.c
# - {drawn < left ? drawn : left};
# + {100 * (drawn < left ? drawn : left)};
# scenario: itself by repair
name: anti_entropy_waits_too_long
duration: 24s
cluster: {partitions: 4, handoff_interval: 0, anti_entropy_interval: 500ms}
clients: [{name: writer, count: 1}]
operations: [{at: 600ms, client: writer1, node: n1, set: k0}]
faults:
  - {at: 500ms, kind: partition, groups: [n1 n2, n3], for: 300ms}
  - {at: 700ms, kind: cut, from: n1 n2, to: n3}
