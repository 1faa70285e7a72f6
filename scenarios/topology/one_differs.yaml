# Proves that a node whose settings place keys elsewhere harms no other node: it refuses its
# clients, the others go on without it, and once it has the settings of the others again it has
# every key that it should have.
name: one_differs
proves: a node that places keys by other settings serves no client and harms no other node
duration: 16s
converge_within: 60s
cluster:
  nodes: 5
  keyspace: {n: 3, r: 2, w: 2}
  gossip_interval: 200ms
  handoff_interval: 500ms
  anti_entropy_interval: 500ms
  store: {memtable: 16KiB, block: 1KiB, table: 32KiB, log_segment: 16KiB}
clients:
  - {name: steady, count: 3, rate: 60, start: 1s, keys: 80, nodes: "n1 n2 n3 n4", node: any, mix: {get: 2, put: 3, set: 1, delete: 1}}
  - {name: misled, count: 1, rate: 60, start: 1s, keys: 80, nodes: n5, mix: {get: 2, put: 3, set: 1, delete: 1}}
faults:
  - {at: 4s, for: 300ms, kind: settings, nodes: n5, cluster: {node_settings: [{nodes: n5, weight: 2}]}}
  - {at: 7s..8s, for: 300ms, kind: settings, nodes: n5, cluster: {node_settings: [{nodes: n5, weight: 3}]}}
  - {at: 11s, for: 300ms, kind: settings, nodes: n5, cluster: {node_settings: [{nodes: n5, weight: 1}]}}
expect:
  figures:
    - {figure: availability_permille, clients: steady, at_least: 900}
    - {figure: failures_when_calm, clients: steady, at_most: 0}
