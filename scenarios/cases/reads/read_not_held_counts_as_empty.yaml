# The answer that nothing is held counts as one that there is nothing.
#
# Made by dunlin-sim shrink from scenarios/wiped_node_reads.yaml, seed 1. It failed by
# regular_reads: a read of k7 that began at 0.900481 s gave nothing and missed write #1, which had
# been acknowledged at 0.812893 s
# proof: engine/node/coordinator/read_round.c
# - status == PEER_OK ? read_merge(node, request, slot, payload, known) : READ_IS_REFUSED;
# + status == PEER_OK || status == PEER_NOT_HELD ? read_merge(node, request, slot, payload, known) :
# + READ_IS_REFUSED;
# scenario: wiped_node_reads by stale_reads regular_reads
name: read_not_held_counts_as_empty
duration: 925ms
converge_within: 60s
cluster: {nodes: 3, keyspace: {sloppy: false, dw: 0}, store: {sync: always}}
clients:
  - {name: writer, count: 1}
  - {name: reader, count: 1}
operations:
  - {at: 790ms, client: writer1, node: n3, put: k7}
  - {at: 900ms, client: reader1, node: n1, read: k7}
faults:
  - {at: 110ms, kind: partition, for: 713ms, groups: [n1, "n2 n3 writer1"]}
  - {at: 820ms, kind: disk_wipe, nodes: n3, for: 10ms}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 20ms}
  unsynced: lost
reaches:
  - {figure: reads, at_least: 2}
  - {figure: restarts, at_least: 1}
