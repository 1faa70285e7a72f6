# Proves that DW is kept when the nodes go by a new map while writes wait for a disk. That of n4
# takes long to sync, and has the only copy of its keys. The power fails while their keyspace
# changes, and leaves nothing that was not synced.
name: durable_writes_move
proves: what waits for a disk when a map comes is acknowledged with DW only once it is durable
duration: 9s
converge_within: 120s
cluster:
  nodes: 4
  keyspace: {n: 1, dw: 1}
  partitions: 16
  request_timeout: 5s
  gossip_interval: 100ms
  node_settings: [{nodes: n4, disk: {sync_latency: {low: 900ms, high: 1100ms}, unsynced: lost}}]
  store: {sync: never}
clients:
  - {count: 60, node: any, failover: false, timeout: 20s, start: 1s, rate: 200, keys: 1000, mix: {put: 1}, context: none}
faults:
  - {at: 1500ms, kind: keyspaces, cluster: {keyspace: {strict: true}}}
  - {at: 4s, kind: keyspaces, cluster: {keyspace: {strict: false}}}
  - {at: 3s..8s, kind: crash, nodes: all, how: power}
