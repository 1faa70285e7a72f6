# Made by dunlin-sim shrink from scenarios/topology/heirs_change.yaml, seed 2. It failed by
# handover: n3 drops its copy of partition 12 (streaming, from n1 to n5), but the replicas are n1
# n5, and #1 of k945 has been synced on n2 n3 only
#
# The bug: What is kept for a leaver is dropped once its present heirs have it, though others may
# follow.
# proof: engine/node/repair/heirs.c
# - return is_inherited(node, member) && (owners & bit_of(place, member)) != 0;
# + return false && is_inherited(node, member) && (owners & bit_of(place, member)) != 0;
# scenario: topology/heirs_change by lost_writes write_order
name: hint_given_to_the_first_heirs
seed_offset: 78
duration: 11937097251ns
cluster:
  nodes: 5
  partitions: 16
  keyspace: {n: 1, dw: 0}
  suspect_after: 500ms
  dead_after: 500ms
  store: {log_segment: 256KiB, compression: none, memtable: 256, cache: 256, block: 256}
  request_timeout: 250ms
clients:
  - {name: client, count: 2, keys: 1000}
operations:
  - {at: 8953748971ns, client: client2, node: n2, set: k945, size: 200}
faults:
  - {at: 1s, kind: crash, nodes: n1, for: 10920847251ns}
  - {at: 5875000005ns, kind: crash, nodes: n5, for: 6062097246ns}
  - {at: 7392710454ns, kind: leave, nodes: n1}
  - {at: 10642710465ns, kind: reweigh, nodes: n5}
  - {at: 10644045240ns, kind: reweigh, nodes: n5}
  - {at: 11209724510ns, kind: reweigh, nodes: n5}
  - {at: 11210639951ns, kind: reweigh, nodes: n2}
  - {at: 11344949835ns, kind: reweigh, nodes: n3}
  - {at: 11869387251ns, kind: reweigh, nodes: n5}
expect: {activity: off, marks: [partition_drop_failed, session_voided, change_yields]}
network: {link: {latency: {low: 300us}}}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 20ms}
  unsynced: lost
reaches:
  - {figure: writes, at_least: 1}
  - {figure: hints_stored, at_least: 3}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 2}
# release: 0.4.0+9f0e19ff35fe-dirty
