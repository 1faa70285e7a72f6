# Only a peer can tell a node that its disk is old. Cut off from all, it answers with what it has.
# proof: harness/judge/truth/truth_disks.c
# - disk->has_gone_back = true; disk->starts_unaware = !disk->is_noted;
# + disk->has_gone_back = disk->starts_unaware = false;
name: old_disk_that_reaches_nobody
duration: 5s
cluster: {nodes: 2, keyspace: {n: 2, r: 1, w: 2, sloppy: false, dw: 0}}
clients: [{name: c, count: 2}]
operations:
  - {at: 800ms, client: c1, node: n1, set: k0}
  - {at: 4800ms, client: c2, node: n2, get: k0}
faults:
  - {at: 500ms, for: 100ms, kind: disk_snapshot, nodes: n2}
  - {at: 3s, kind: partition, groups: [n1, n2]}
  - {at: 3100ms, for: 100ms, kind: disk_rollback, nodes: n2}
reaches:
  - {figure: stale_reads_excused, at_least: 1}
