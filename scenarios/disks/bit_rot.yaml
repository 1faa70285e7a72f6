# Proves that flipped bits on a disk, in tables, logs and manifests, at rest and during reads, cost
# no acknowledged write: the node finds the damage, reports it, sets it aside, heals it from the
# other replicas, and goes on.
name: bit_rot
proves: rotten bits are found, and healed from the other replicas
duration: 16s
converge_within: 90s
cluster:
  nodes: 4
  keyspace: {n: 3, r: 2, w: 2}
  gossip_interval: 200ms
  handoff_interval: 500ms
  anti_entropy_interval: 1s
  restart_after_halt: 500ms
  store: {sync: always, memtable: 16KiB, block: 1KiB, table: 16KiB, log_segment: 16KiB, cache: 16KiB}
clients:
  - {name: client, count: 4, rate: 120, start: 1s, keys: 150, node: any, context: last, mix: {read: 3, put: 5, delete: 1}}
faults:
  - {at: 5s..6s, kind: bit_rot, nodes: "pick:1", files: table, bits: 5}
  - {at: 7s..8s, kind: bit_rot, nodes: "pick:1", files: table, bits: 20}
  # A backup has the nodes scrub their tables.
  - {at: 7s..10s, kind: backup, nodes: random}
  - {at: 8s..9s, for: 3s, kind: disk, nodes: "pick:1", disk: {bit_rot: 1/20}}
  - {at: 12s..13s, for: 300ms, kind: crash, how: power, nodes: "pick:1"}
