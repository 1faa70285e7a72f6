# The map has more keyspaces after the move than before it and than are planned then.
name: two_new_keyspaces
proves: one change may bring several keyspaces
duration: 3s
cluster: {nodes: 3, partitions: 8}
clients: [{rate: 20, mix: {set: 1, get: 1}}]
faults:
  - {at: 500ms, kind: keyspaces, cluster: {keyspaces: [{name: a, prefix: "a:", n: 2}, {name: b, prefix: "b:", n: 2}]}}
