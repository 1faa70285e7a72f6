# Tables of n1 rot while it is cut off, after it has known all writes. Its earlier sessions prove
# nothing until the partition is repaired.
#
# The bug: A node raises what it knows also for a partition that is out of sync, so what a damaged
# disk has lost counts as deleted, everywhere. --- a/engine/node/replica/gc/horizon_progress.c +++
# b/engine/node/replica/gc/horizon_progress.c @@ -121,7 +121,7 @@ static void know(struct node
# *node) { CHECK(store_durable(node->store) >= horizon->learned_sequence); horizon->learned =
# (struct timestamp){0}; for (uint16_t partition = 0; partition < node->config.partition_count;
# partition++) { - if (replica_may(node, DUTY_WATERMARK, partition, NULL)) + if
# (!recount_is_due(node, partition)) horizon_know_partition(node, partition, learned); }
# horizon->known_least = horizon_least_known(node, learned);
# proof: engine/node/replica/gc/horizon_progress.c
# - if (replica_may(node, DUTY_WATERMARK, partition, NULL))
# + if (!recount_is_due(node, partition))
# scenario: itself by check
name: damaged_partition_known
duration: 9s
cluster:
  nodes: 2
  partitions: 2
  keyspace: {n: 2, r: 1, w: 2, sloppy: false, dw: 0}
  request_timeout: 200ms
  gossip_interval: 100ms
  anti_entropy_interval: 300ms
  store: {sync: always, memtable: 4KiB, block: 512, table: 16KiB, cache: 0}
clients:
  - {name: writer, rate: 100, start: 500ms, stop: 2s, keys: 150, distribution: sequential, mix: {set: 1}}
  - {name: eraser, key_prefix: e, rate: 10, start: 500ms, stop: 4s, keys: 20, mix: {remove: 1}}
  - {name: reader, nodes: n1, failover: false, rate: 100, start: 5s, keys: 150, mix: {get: 1}}
faults:
  - {at: 5s, for: 2s, kind: partition, groups: [n1, n2]}
  - {at: 5100ms, kind: bit_rot, nodes: n1, files: table, bits: 10}
expect: {activity: measured, availability: measured, marks: [gc_knowledge_lost]}
