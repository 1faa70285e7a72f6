# Proves that a hint is as durable as any write: a replica is away, its stand-ins keep hints for it,
# crash with a loss of power, come back, and deliver. Anti-entropy and read repair are off and no
# client reads, so that hints alone can make the replicas agree. Nothing is under way when the
# replica goes: of a write that it alone has taken no hint could tell the others. It gets its hints
# as soon as it is back, and not after handoff_interval.
name: hint_survives_crash
proves: hints outlive a crash of their holder and are delivered
duration: 10s
converge_within: 10s
cluster:
  partitions: 64
  nodes: 4
  keyspace: {n: 3, r: 1, w: 2, dw: 0}
  gossip_interval: 200ms
  suspect_after: 600ms
  dead_after: 1s
  handoff_interval: 60s
  anti_entropy_interval: 0
  read_repair: false
  store: {sync: always, memtable: 16KiB, block: 1KiB, table: 32KiB, log_segment: 16KiB}
clients:
  - {name: writer, count: 3, nodes: "pick:1 pick:2 pick:3", node: any, rate: 50, start: 1s, stop: 1900ms, keys: 40, context: last, mix: {put: 5, delete: 1}}
  - {name: later, count: 3, nodes: "pick:1 pick:2 pick:3", node: any, rate: 50, start: 2100ms, stop: 6s, keys: 40, context: last, mix: {put: 5, delete: 1}}
faults:
  - {at: 2s, for: 6s, kind: crash, how: kill, nodes: "pick:4"}
  - {at: 6500ms, for: 400ms, kind: crash, how: power, nodes: "pick:1"}
  - {at: 7s, for: 400ms, kind: crash, how: power, nodes: "pick:2"}
  - {at: 7500ms, for: 400ms, kind: crash, how: power, nodes: "pick:3"}
expect:
  figures:
    - {figure: hints_delivered, at_least: 1}
    - {figure: tree_keys_synced, at_most: 0}
