# Proves that the number of replicas can be changed while a cluster has data: the nodes count their
# Merkle trees anew, and a new owner gets everything by these trees alone. Handoff and read repair
# are off, and no client reads.
name: raised_n
proves: after n was raised every owner has every key
duration: 14s
converge_within: 90s
cluster:
  nodes: 5
  keyspace: {n: 2, r: 1, w: 2}
  gossip_interval: 200ms
  handoff_interval: 0
  anti_entropy_interval: 500ms
  read_repair: false
  store: {memtable: 16KiB, block: 1KiB, table: 32KiB, log_segment: 16KiB}
clients:
  - {name: writer, count: 3, rate: 60, start: 1s, keys: 80, node: any, context: last, mix: {put: 5, delete: 1}}
faults:
  - {at: 4s..5s, kind: keyspaces, cluster: {keyspace: {n: 3, r: 1, w: 2}}}
  - {at: 6s..7s, kind: keyspaces, cluster: {keyspace: {n: 1}}}
  - {at: 8s..9s, kind: keyspaces, cluster: {keyspace: {n: 4, r: 1, w: 2}}}
  - {at: 12s, for: 500ms, kind: disk_wipe, nodes: "pick:1"}
expect:
  figures:
    - {figure: tree_keys_synced, at_least: 1}
