# A walk over all keys skips a partition whose replicas do not answer, instead of failing.
# proof: engine/node/listing/listing.c
# - } else if (listing->awaited == 0) { fail(node, request);
# + } else if (listing->awaited == 0) { uint32_t next = listing->merge.from.position / MERKLE_LEAVES
# + + 1; complete(node, request, &(struct key_page){.next_position = next * MERKLE_LEAVES, .is_last
# + = next == node->config.partition_count});
# scenario: quorums/cluster_scan by regular_reads
name: scan_skips_unreachable_partition
duration: 80ms
converge_within: 60s
cluster: {nodes: 3, founders: 3, keyspace: {n: 3, r: 2, w: 2, sloppy: false}}
clients:
  - {name: writer, count: 1, in_flight: 2048, keys: 150}
  - {name: walker, count: 1, in_flight: 2048, keys: 150}
operations:
  - {at: 20ms, client: writer1, node: n3, set: k17, size: 3200}
  - {at: 40ms, client: walker1, node: n3, keys: k17}
faults:
  - {at: 10ms, kind: crash, nodes: n1, for: 40ms}
  - {at: 40ms, kind: crash, nodes: n2, for: 20ms}
disk:
  write_latency: {low: 184us}
  read_latency: {low: 100us}
  sync_latency: {low: 1ms}
  unsynced: lost
reaches:
  - {figure: writes, at_least: 1}
  - {figure: hints_stored, at_least: 1}
  - {figure: restarts, at_least: 1}
expect: {marks: [hint_stored, coordinator_keeps_hint]}
