# Proves that a node whose log is damaged starts with what comes before the damage and gets the rest
# back from the others: its reads do not count before, and it gives no dot a second time although it
# has forgotten some that it gave.
name: corrupt_log_restart
proves: a damaged log costs nothing that others have, and gives no dot twice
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
  store: {sync: always, memtable: 64KiB, block: 1KiB, table: 32KiB, log_segment: 16KiB}
clients:
  - {name: plain, count: 4, rate: 80, start: 500ms, keys: 100, node: any, mix: {get: 1, set: 9}}
  - {name: causal, count: 2, rate: 30, start: 500ms, keys: 12, key_prefix: c, node: any, mix: {read: 1, put: 3, merge: 1}}
faults:
  - {at: 4s..5s, for: 600ms, kind: crash, how: power, nodes: "pick:1"}
  - {at: 4s..4500ms, kind: bit_rot, nodes: "pick:1", files: log, bits: 8}
  - {at: 8s..9s, for: 600ms, kind: crash, how: power, nodes: "pick:1"}
  - {at: 8s..8500ms, kind: bit_rot, nodes: "pick:1", files: log, bits: 8}
expect:
  marks: [log_damaged, damage_repaired]
