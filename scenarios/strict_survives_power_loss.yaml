# The strict keyspace as the manual gives it. All nodes lose power at once, and with it all that
# they had not synced. With `dw: 0`, the last second of writes would be gone, and reads go back.
name: strict_survives_power_loss
proves: a strict keyspace loses no write and reads nothing stale when all nodes lose power
duration: 6s
cluster:
  nodes: 5
  keyspace: {n: 3, strict: true}
disk: {unsynced: lost}
clients:
  - {count: 4, node: any, rate: 100, in_flight: 8, keys: 40, retries: 2, mix: {set: 3, remove: 1, get: 4}}
faults:
  - {at: 1500ms..2500ms, for: 500ms, kind: crash, how: power, nodes: all}
  # This lasts to the end, so that no client overwrites what the power loss takes.
  - {at: 5s..5900ms, kind: crash, how: power, nodes: all}
expect:
  durability: checked
  stale_reads: checked
  monotonic_reads: checked
