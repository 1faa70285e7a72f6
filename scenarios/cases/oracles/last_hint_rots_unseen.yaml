# Bit rot takes a write and both of its hints from n1. The run ends before n1 has read the last
# hint, and that hint must not count as a copy that has survived.
# proof: harness/run/final/run_judge.c
# - run_note_unseen_damage(run);
# +
name: last_hint_rots_unseen
seed_offset: 252
duration: 3s
converge_within: 1s
cluster:
  nodes: 3
  keyspace: {n: 3, r: 1, w: 1, dw: 1, sloppy: true}
  partitions: 1
  request_timeout: 200ms
  gossip_interval: 100ms
  suspect_after: 300ms
  handoff_interval: 13s
  anti_entropy_interval: 0
  read_repair: false
  store: {sync: always, memtable: 8KiB, block: 1KiB, log_segment: 16KiB}
  limits: {inline_value: 64}
clients:
  - {name: a, count: 2, rate: 20, nodes: n1, keys: 200, distribution: fresh, mix: {set: 1}, stop: 2s}
faults:
  - {at: 300ms, kind: disk, nodes: "n2 n3", for: 2400ms, disk: {capacity: 4KiB, reports_free_space: true}}
  - {at: 2500ms, kind: bit_rot, nodes: n1, files: table, bits: 6}
expect: {convergence: off, activity: off}
