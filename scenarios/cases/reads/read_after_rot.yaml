# With r: 1, n1 reads its own copy alone. The read waits for a block that has rotted, and n1 falls
# out of sync meanwhile. n2 is intact and within reach, so the read must be answered from there.
# proof: engine/node/coordinator/coordinator_get_local.c
# - MARK(node, READ_LEFT_TO_OTHERS); coordinator_get_anew(node, request);
# + read_round_fail(node, request, partition_of_key(node, operation.key));
name: read_after_rot
duration: 3s
cluster:
  limits: {row_cache: 0} # so that reads need the disk
  nodes: 2
  keyspace: {n: 2, r: 1, w: 2, dw: 0}
  partitions: 1
  store: {sync: always, memtable: 2KiB, compression: none}
clients:
  - {name: client, count: 1}
operations:
  - {at: 1s, client: client1, node: n1, set: k1, size: 4000}
  - {at: 1100ms, client: client1, node: n1, set: k2, size: 16}
  - {at: 2001ms, client: client1, node: n1, get: k1}
faults:
  - {at: 2s, kind: bit_rot, nodes: n1, files: table, bits: 4}
expect:
  activity: off
  marks: [read_left_to_others]
  figures:
    - {figure: reads_failed, at_most: 0}
reaches:
  - {figure: reads, at_least: 1}
  - {figure: flushes, at_least: 1}
