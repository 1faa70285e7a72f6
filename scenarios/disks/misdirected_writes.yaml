# Proves that writes which land on the wrong sector, of their own file or of another, cost nothing
# that was acknowledged: both what they destroyed and what they left out are found, and healed from
# the other replicas.
name: misdirected_writes
proves: what a misdirected write destroys is found, and healed from the other replicas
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
  - {at: 4s..5s, for: 6s, kind: disk, nodes: "pick:1", disk: {misdirected_write: 1/50}}
  - {at: 7s..8s, for: 300ms, kind: crash, how: power, nodes: "pick:1"}
  - {at: 12s..13s, for: 300ms, kind: crash, how: power, nodes: "pick:1"}
