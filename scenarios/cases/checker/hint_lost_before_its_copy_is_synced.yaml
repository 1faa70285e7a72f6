# Both nodes that had acknowledged a write lost their disks, and the replica that had just got the
# hint lost power.
# proof: harness/judge/ledger/ledger_losses.c
# - !awaits_sync(ledger, was->key, was->target)
# + true
name: hint_lost_before_its_copy_is_synced
duration: 513ms
converge_within: 33m
cluster:
  nodes: 3
  keyspace: {n: 2, r: 1, w: 2, sloppy: true, dw: 0}
  partitions: 1
  request_timeout: 150ms
  gossip_interval: 80ms
  suspect_after: 250ms
  dead_after: 250ms
  store: {sync: always, log_segment: 64KiB}
network: {link: {latency: {low: 300us}}}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 20ms}
  unsynced: lost
clients:
  - {name: flow, count: 1, key_prefix: kf}
operations:
  - {at: 100ms, client: flow1, node: n2, put: kf6}
faults:
  - {at: 100ms, kind: partition, for: 300ms, groups: ["n1 n2", n3]}
  - {at: 200ms, kind: stop, nodes: n1, for: 200ms}
  - {at: 210ms, kind: disk_wipe, nodes: n2, for: 230ms}
  - {at: 510ms, kind: disk_wipe, nodes: n1, for: 10ms}
  - {at: 510ms, kind: crash, nodes: "n2 n3", for: 10ms, how: power}
expect: {activity: off}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: hints_stored, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
