# Made by dunlin-sim shrink from scenarios/family/hints_of_a_leaver.yaml, seed 1. It failed by
# figures: stale_reads of the run is 1, and at most 0 is expected
#
# The bug: Hints for a member that leaves wait for it, and hold up no move: they are lost when it is
# gone.
# proof: engine/node/repair/heirs.c
# - return member_parting(node, member) != MEMBER_STAYS;
# + return member_parting(node, member) > MEMBER_IS_LOST;
# proof: engine/node/replica/readiness.c
# - return count + (find_awaited_hints(node) != MEMBER_NONE) + only_copy_blocks_move(node) +
# + return count + only_copy_blocks_move(node) +
# scenario: family/hints_of_a_leaver
name: hint_leaves_with_its_member
duration: 2668ms
cluster: {nodes: 4, keyspace: {n: 2, r: 1, dw: 0}, partitions: 16, suspect_after: 500ms}
clients:
  - {name: writer, count: 1}
  - {name: reader, count: 1}
operations:
  - {at: 1s, client: writer1, put: k23}
  - {at: 2666ms, client: reader1, read: k23}
faults:
  - {at: 100ms, kind: crash, nodes: n4}
  - {at: 1080ms, kind: disk_wipe, nodes: n2, for: 10ms}
  - {at: 1100ms, kind: lose, nodes: n4}
expect: {figures: [{figure: stale_reads, at_most: 0}]}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 20ms}
  unsynced: lost
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 2}
  - {figure: hints_stored, at_least: 2}
  - {figure: flushes, at_least: 2}
  - {figure: restarts, at_least: 2}
