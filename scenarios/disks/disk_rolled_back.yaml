# Proves that a node whose disk is put back to an old copy (a restored image, a snapshot that was
# mounted again) gives no dot a second time: the copy was closed cleanly, so nothing on it tells
# that it is old; only the others remember the later life. Plain SETs carry no context, so a counter
# that began again would be taken by the others for a write that they know.
name: disk_rolled_back
proves: an old copy of a disk gives no dot twice
duration: 12s
converge_within: 90s
cluster:
  nodes: 4
  keyspace: {n: 3, r: 2, w: 2}
  gossip_interval: 200ms
  suspect_after: 600ms
  dead_after: 1s
  handoff_interval: 500ms
  anti_entropy_interval: 10s
  read_repair: false
  store: {memtable: 16KiB, block: 1KiB, table: 32KiB, log_segment: 16KiB}
clients:
  - {name: plain, count: 4, rate: 80, start: 500ms, keys: 100, node: any, mix: {get: 1, set: 9}}
  - {name: causal, count: 2, rate: 20, start: 500ms, keys: 12, key_prefix: c, node: any, mix: {read: 1, put: 3, merge: 1}}
faults:
  - {at: 2s..2900ms, for: 1500ms, kind: stop, nodes: n2}
  - {at: 3300ms, kind: disk_snapshot, nodes: n2}
  - {at: 6s..8s, for: 500ms, kind: disk_rollback, nodes: n2}
