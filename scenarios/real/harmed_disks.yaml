# Only n2 is harmed, so every acknowledged write keeps a copy.
name: harmed_disks
proves: a node whose directory goes back, rots or is emptied gets its data back
duration: 12s
cluster:
  nodes: 3
  keyspace: {n: 3, r: 2, w: 2, sloppy: false}
  gossip_interval: 200ms
  handoff_interval: 500ms
  anti_entropy_interval: 500ms
  store: {memtable: 16KiB, block: 1KiB, log_segment: 64KiB, cache: 16KiB}
clients:
  - {count: 3, rate: 120, keys: 400, mix: {get: 2, set: 4, remove: 1}}
faults:
  - {at: 1s, for: 200ms, kind: disk_snapshot, nodes: n2}
  - {at: 3s, for: 200ms, kind: disk_rollback, nodes: n2}
  - {at: 5s, for: 2s, kind: link, from: n1, to: n3, link: {latency: 40ms}}
  - {at: 6s, kind: bit_rot, nodes: n2, files: table, bits: 3}
  - {at: 10s, for: 200ms, kind: disk_wipe, nodes: n2}
expect:
  durability: checked
