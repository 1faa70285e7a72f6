# Proves that tombstones are removed while keys are written and deleted under faults, and that
# nothing comes back: not from hints, not from a node that stood still or lost its disk, not from
# writes that were under way. Nodes are held up for longer than any timeout.
name: deletes_forgotten
proves: tombstones are forgotten, and what they deleted stays deleted
duration: 25s
converge_within: 90s
cluster:
  nodes: 5
  partitions: 32
  keyspace: {n: 3, r: 2, w: 2}
  gossip_interval: 100ms
  suspect_after: 500ms
  dead_after: 1s
  request_timeout: 300ms
  handoff_interval: 300ms
  anti_entropy_interval: 300ms
  store: {sync: interval, sync_interval: 200ms, memtable: 16KiB, block: 1KiB, table: 32KiB, log_segment: 16KiB}
network:
  connection_timeout: 3s
clients:
  - {name: causal, count: 4, node: any, rate: 120, start: 1s, keys: 60, mix: {read: 2, put: 4, delete: 4, merge: 1}}
  - {name: last, count: 2, node: any, rate: 60, start: 1s, keys: 20, key_prefix: "last:", context: last, mix: {put: 1, delete: 1}}
  - {name: plain, count: 3, node: any, rate: 60, start: 1s, keys: 30, key_prefix: "plain:", mix: {get: 1, set: 2, remove: 2}}
faults:
  - at: 4s
    for: 18s
    kind: random
    every: 1s..4s
    lasting: 200ms..3s
    survivable: true
    kinds: [partition, cut, crash, stop, pause, slow, disk_wipe, flap, link]
expect:
  figures:
    - {figure: tombstones_removed, at_least: 30}
