# Proves that an operator can change how many replicas keys have, and which keyspace they belong to,
# again and again while a cluster has data and under faults. After the last change a node loses its
# disk. Drawn anew for each seed.
name: changing_settings
proves: keys survive any change of their number of replicas and of their keyspace
duration: 20s
converge_within: 120s
cluster:
  nodes: {between: 3..6}
  keyspace: {n: {between: 1..4}, r: 1, w: 1}
  keyspaces:
    - {name: carts, prefix: "c", n: {between: 1..3}, r: 1, w: 1}
  gossip_interval: 200ms
  handoff_interval: 500ms
  anti_entropy_interval: 500ms
  store: {memtable: 16KiB, block: 1KiB, table: 32KiB, log_segment: 16KiB, sync: {one_of: [always, interval]}}
clients:
  - {name: a, count: 2, rate: 60, start: 500ms, keys: 60, node: any, key_prefix: {one_of: ["k", "c"]}, mix: {get: 2, put: 3, set: 2, delete: 1}}
  - {name: b, count: 1, rate: 60, start: 500ms, keys: 60, node: any, key_prefix: "ca", mix: {get: 2, put: 3, set: 2, delete: 1}}
faults:
  - {at: 3s..5s, kind: keyspaces, cluster: {keyspace: {n: {between: 1..5}, r: 1, w: 1}}}
  - {at: 3s..9s, for: 100ms..2s, kind: {one_of: [crash, pause, stop]}, nodes: random}
  - {at: 8s..10s, kind: keyspaces, cluster: {keyspaces: [{name: carts, prefix: {one_of: ["c", "ca", "k1"]}, n: {between: 1..4}, r: 1, w: 1}]}}
  - {at: 12s..14s, kind: keyspaces, cluster: {keyspace: {n: {between: 2..5}, r: 1, w: 1}}}
  - {at: 16s..18s, for: 50ms..1s, kind: disk_wipe, nodes: "pick:1"}
