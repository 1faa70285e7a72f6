# Proves that nothing is forgotten before every owner knows all: nodes are cut off while keys are
# written and deleted, and only an exchange of trees, which comes late, can tell them. A replica
# that claimed to know them before would take the writes that it missed for superseded.
name: forgotten_when_all_know
proves: a replica that missed writes does not take them for superseded
duration: 24s
converge_within: 90s
cluster:
  nodes: 5
  partitions: 16
  keyspace: {n: 3, r: 1, w: 1, sloppy: false}
  gossip_interval: 100ms
  suspect_after: 500ms
  dead_after: 1s
  request_timeout: 250ms
  handoff_interval: 0
  anti_entropy_interval: 4s
  read_repair: false
  store: {sync: interval, sync_interval: 200ms, memtable: 16KiB, block: 1KiB, table: 32KiB, log_segment: 16KiB}
clients:
  - {name: writer, count: 4, node: any, rate: 150, start: 1s, stop: 18s, keys: 300, context: last, mix: {put: 3, delete: 1}}
faults:
  - {at: 2s..3s, for: 1s..2s, kind: partition, groups: ["pick:1", rest]}
  - {at: 7s..8s, for: 1s..2s, kind: partition, groups: ["pick:2", rest]}
  - {at: 12s..13s, for: 1s..2s, kind: partition, groups: ["pick:3 pick:4", rest]}
expect:
  figures:
    - {figure: tombstones_removed, at_least: 50}
