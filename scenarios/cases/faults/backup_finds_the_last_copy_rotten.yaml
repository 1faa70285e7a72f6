# One replica was wiped, and a backup met bit rot in the other before its node had noticed.
# proof: harness/faults/backup_copy.c
# - lost > 0 && truth_have_last_copies(history, key, harmed, span)
# + false
name: backup_finds_the_last_copy_rotten
seed_offset: 11
duration: 147ms
converge_within: 120s
cluster:
  nodes: 3
  keyspace: {n: 2, dw: 0}
  partitions: 4
  store: {sync: interval, log_segment: 16KiB, compression: none}
network: {link: {latency: {low: 6597us}}}
clients:
  - {name: flow, count: 1, key_prefix: f}
operations:
  - {at: 100ms, client: flow1, set: f2, size: 800}
faults:
  - {at: 100ms, kind: checkpoint, nodes: "n1 n2 n3"}
  - {at: 140ms, kind: bit_rot, nodes: n1}
  - {at: 140ms, kind: disk_wipe, nodes: n3}
  - {at: 146ms, kind: backup, nodes: n2}
disk:
  unsynced: lost
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 1ms}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
  - {figure: backups, at_least: 1}
