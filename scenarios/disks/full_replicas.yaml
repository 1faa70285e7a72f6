# Proves that a write does not fail because the disk of a replica is full: an owner that has no
# space hands it on to another, a fallback takes it with a hint for the full one, and when there is
# space the hint brings it there. Anti-entropy and read repair are off, so that nothing else does.
name: full_replicas
proves: replicas with a full disk fail no write, and get by hints what they missed
duration: 15s
converge_within: 60s
cluster:
  nodes: 5
  keyspace: {n: 3, r: 2, w: 2}
  handoff_interval: 500ms
  anti_entropy_interval: 0
  read_repair: false
  store: {sync: always, memtable: 16KiB, block: 1KiB, table: 32KiB, log_segment: 8KiB}
clients:
  - {name: client, count: 4, node: any, rate: 80, start: 1s, stop: 13s, keys: 40, context: last, mix: {read: 1, put: 4, delete: 1}}
faults:
  - {at: 2s, for: 2s, kind: disk, nodes: "pick:1", disk: {capacity: 1KiB}}
  - {at: 7s, for: 2s, kind: disk, nodes: "pick:2 pick:3", disk: {capacity: 1KiB}}
expect:
  figures:
    - {figure: availability_permille, clients: client, at_least: 1000}
    - {figure: writes_refused_for_space, at_least: 1}
    - {figure: hints_delivered, at_least: 1}
    - {figure: tree_keys_synced, at_most: 0}
    - {figure: halts, at_most: 0}
