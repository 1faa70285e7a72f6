# Proves that a node which can no longer read a place on its disk lacks only what lies there: in a
# table, in a log that is read after a crash, or in the manifest. It serves everything else, and
# gets the missing part back from the other replicas.
name: bad_sectors
proves: a place that cannot be read is set aside, and healed from the other replicas
duration: 16s
converge_within: 90s
cluster:
  nodes: 3
  keyspace: {n: 3, r: 2, w: 2}
  gossip_interval: 200ms
  handoff_interval: 500ms
  anti_entropy_interval: 1s
  store: {memtable: 16KiB, cache: 16KiB, block: 1KiB, table: 32KiB, log_segment: 16KiB}
clients:
  - {name: client, count: 4, node: any, rate: 200, in_flight: 1, start: 1s, keys: 600, value_size: 50..300, retries: 2, mix: {read: 2, put: 3, set: 1, delete: 1}}
faults:
  - {at: 3s..5s, kind: bad_sector, nodes: "pick:1", files: table}
  - {at: 5s..6s, kind: bad_sector, nodes: "pick:1"}
  - {at: 7s..8s, for: 300ms, kind: crash, nodes: "pick:1"}
  - {at: 9s..10s, kind: bad_sector, nodes: "pick:1", files: log}
  - {at: 10s, for: 300ms, kind: crash, nodes: "pick:1"}
  - {at: 12s, kind: bad_sector, nodes: "pick:1", files: manifest}
  - {at: 13s, for: 300ms, kind: crash, nodes: "pick:1"}
expect:
  figures:
    - {figure: attempts_succeeded_permille, at_least: 900}
