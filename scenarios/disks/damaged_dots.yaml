# Proves that a node which loses keys while it runs does not go on as if it still had them. Its
# actor's dots say that it knows all that it wrote to a key before: with the same actor, its next
# write would take away from the other owners what only they still hold. Clients write without
# having read, so nothing else takes anything away.
name: damaged_dots
proves: the next write of a node that lost keys while it ran removes nothing that the others still hold
duration: 12s
converge_within: 60s
cluster:
  partitions: 64
  nodes: 4
  keyspace: {n: 3, r: 1, w: 2}
  gossip_interval: 200ms
  suspect_after: 600ms
  dead_after: 1s
  handoff_interval: 500ms
  anti_entropy_interval: 10s
  read_repair: false
  store: {sync: always, memtable: 8KiB, block: 512, table: 8KiB, log_segment: 8KiB, cache: 1KiB}
clients:
  - {name: plain, count: 4, rate: 160, start: 500ms, keys: 60, node: any, mix: {get: 1, set: 9}}
  - {name: causal, count: 3, rate: 60, start: 500ms, keys: 40, key_prefix: c, node: any, context: none, mix: {read: 1, put: 3}}
faults:
  - {at: 3s, for: 8s, kind: partition, groups: ["pick:1 pick:2 plain1 plain2 causal1", "rest plain3 plain4 causal2 causal3"]}
  - {at: 4s..5s, kind: bit_rot, nodes: "pick:1", files: table, bits: 60}
  - {at: 6s..7s, kind: bit_rot, nodes: "pick:1", files: table, bits: 60}
  - {at: 8s..9s, kind: bit_rot, nodes: "pick:1", files: table, bits: 60}
