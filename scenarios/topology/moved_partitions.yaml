# Proves that partitions may move: all nodes are restarted with another weight of one of them, and
# later of a second one, so that the ring gives some partitions to other owners. The new owners
# answer no read before they have compared with the old ones, and in the end they have everything.
name: moved_partitions
proves: after members have changed every new owner has what the old ones had
duration: 24s
converge_within: 60s
cluster:
  nodes: 5
  keyspace: {n: 3, r: 2, w: 2, sloppy: false}
  gossip_interval: 200ms
  suspect_after: 600ms
  anti_entropy_interval: 500ms
  store: {memtable: 16KiB, block: 1KiB, table: 32KiB, log_segment: 16KiB}
clients:
  - {name: early, count: 4, node: any, rate: 150, start: 1s, stop: 5s, keys: 300, key_prefix: "early:", mix: {put: 3, delete: 1}}
  - {name: always, count: 4, node: any, rate: 60, start: 1s, keys: 100, retries: 2, mix: {read: 2, get: 1, put: 2, set: 1, remove: 1}}
faults:
  - {at: 6s, for: 500ms, kind: settings, nodes: all, cluster: {node_settings: [{nodes: n1, weight: 3}]}}
  - {at: 15s, for: 500ms, kind: settings, nodes: all, cluster: {node_settings: [{nodes: n1, weight: 3}, {nodes: n2, weight: 2}]}}
