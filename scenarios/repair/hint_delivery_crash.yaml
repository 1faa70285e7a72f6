# Proves that a holder gives a hint up only when the member has it on its disk: the member loses
# power right after the hints were delivered, long before its log would have been synced of itself.
# Nothing else brings the writes back. They begin once the member is down, so that it has none that
# the others lack.
name: hint_delivery_crash
proves: a delivered hint survives a power loss of the member that got it
duration: 11s
converge_within: 60s
cluster:
  partitions: 64
  nodes: 4
  keyspace: {n: 3, r: 1, w: 2, dw: 0}
  gossip_interval: 200ms
  suspect_after: 600ms
  dead_after: 1s
  handoff_interval: 300ms
  anti_entropy_interval: 0
  read_repair: false
  store: {sync: interval, sync_interval: 20s, memtable: 64KiB}
clients:
  - {name: writer, count: 3, nodes: "pick:1 pick:2 pick:3", node: any, rate: 50, start: 2100ms, stop: 6s, keys: 40, context: last, mix: {put: 5, delete: 1}}
faults:
  - {at: 2s, for: 6s, kind: crash, how: kill, nodes: "pick:4"}
  - {at: 8020ms..9s, for: 500ms, kind: crash, how: power, nodes: "pick:4"}
expect:
  marks: [hint_sent, hint_removed, restarted]
  figures:
    - {figure: hints_delivered, at_least: 1}
