# Proves that SCAN and KEYS show every key and no deleted one, or fail, while replicas are down,
# silent, behind or empty, and while partitions move. Hints and read repair are off, so a replica
# that has missed a write stays behind for seconds. Flushes at the end must leave no key.
name: cluster_scan
proves: a walk over all keys skips none and shows no deleted one, whatever the replicas have missed
duration: 20s
converge_within: 60s
cluster:
  nodes: 5
  founders: 4
  keyspace: {n: 3, r: 2, w: 2, sloppy: false}
  partitions: 16
  read_repair: false
  request_timeout: 400ms
  gossip_interval: 200ms
  suspect_after: 800ms
  dead_after: 1s
  handoff_interval: 1h
  anti_entropy_interval: 2s
  store: {memtable: 16KiB, block: 1KiB, table: 32KiB, log_segment: 16KiB}
clients:
  - {name: writer, count: 2, node: any, rate: 60, start: 1s, keys: 150, mix: {set: 3, remove: 1}}
  - {name: walker, count: 2, node: any, rate: 10, start: 1s, keys: 150, mix: {scan: 1, keys: 2}}
  - {name: flusher, count: 1, node: any, rate: 2, start: 17s, keys: 150, mix: {flush: 1}}
  - {name: reader, count: 1, node: any, rate: 50, start: 17s, keys: 150, mix: {get: 1}}
faults:
  - {at: 2s, for: 1500ms, kind: crash, nodes: n1}
  - {at: 3s, for: 1500ms, kind: crash, nodes: n2}
  - {at: 6s, for: 700ms, kind: pause, nodes: n3}
  - {at: 8s, for: 300ms, kind: disk_wipe, nodes: n4}
  - {at: 8s, for: 1500ms, kind: crash, nodes: n3}
  - {at: 12s, kind: join, nodes: n5}
  - {at: 14s, kind: leave, nodes: n2}
  - {at: 18s, for: 1s, kind: crash, nodes: n1}
expect:
  marks: [listed_key_differs, listing_unavailable]
