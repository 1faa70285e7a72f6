# Proves that a node whose manifest cannot be read sets aside what it had, begins anew, and gets
# everything back from the others. What was closed cleanly gives no dot a second time either.
name: corrupt_manifest_restart
proves: a node without a manifest gets everything back, and gives no dot twice
duration: 14s
converge_within: 60s
cluster:
  nodes: 4
  keyspace: {n: 3, r: 2, w: 2, dw: 0}
  gossip_interval: 200ms
  suspect_after: 600ms
  dead_after: 1s
  handoff_interval: 500ms
  anti_entropy_interval: 10s
  read_repair: false
  store: {sync: always, memtable: 16KiB, block: 1KiB, table: 32KiB, log_segment: 16KiB}
clients:
  - {name: plain, count: 4, rate: 80, start: 500ms, keys: 100, node: any, mix: {get: 1, set: 9}}
  - {name: causal, count: 2, rate: 30, start: 500ms, keys: 12, key_prefix: c, node: any, mix: {read: 1, put: 3, merge: 1}}
faults:
  - {at: 4s..5s, for: 600ms, kind: crash, how: power, nodes: "pick:1"}
  - {at: 4s..4500ms, kind: bit_rot, nodes: "pick:1", files: manifest, bits: 2}
  - {at: 8s, for: 2500ms, kind: stop, nodes: "pick:2"}
  - {at: 10s, kind: bit_rot, nodes: "pick:2", files: manifest, bits: 2}
