# A delete is stored after its client has given up, a read sees it, and a power loss takes all its
# copies. With dw: 0 the value may come back, so the ledger must know whose tombstone was lost.
# proof: harness/judge/ledger/ledger_losses.c
# - last_delete_in_doubt(ledger->history, version->key)
# + 0
name: late_delete_is_lost_unsynced
duration: 12s
cluster:
  checks_strict: false
  nodes: 3
  keyspace: {n: 3, r: 2, w: 2, dw: 0, sloppy: false, strict: true}
  anti_entropy_interval: 0
  store: {sync: interval, sync_interval: 3s}
network: {link: {latency: {low: 10ms}}}
disk: {unsynced: lost}
clients:
  - {name: patient, count: 1, keys: 1}
  - {name: hasty, count: 1, keys: 1, timeout: 25ms}
operations:
  - {at: 1s, client: patient1, node: n1, set: k0}
  - {at: 7s, client: hasty1, node: n1, remove: k0}
  - {at: 7200ms, client: patient1, node: n1, get: k0}
  - {at: 10s, client: patient1, node: n2, get: k0}
faults:
  - {at: 7300ms, kind: crash, nodes: all, how: power, for: 100ms}
expect: {activity: off}
reaches:
  - {figure: writes_in_doubt, at_least: 1}
  - {figure: reads, at_least: 2}
