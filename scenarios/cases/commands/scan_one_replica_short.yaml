# With w: 2 of 3 a page needs two lists. KEYS through a node that is alone must fail.
#
# The bug: A page of a cluster scan needs N - W replicas instead of N - W + 1, so with R + W <= N
# SCAN, KEYS and FLUSHDB miss acknowledged keys.
# proof: engine/node/listing/listing_merge.c
# - return config->w < n ? n - config->w + 1 : 1;
# + return config->w < n ? n - config->w : 1;
# scenario: itself by quorums
name: scan_one_replica_short
duration: 2s
cluster: {nodes: 3, keyspace: {n: 3, r: 1, w: 2, sloppy: false, dw: 0}}
clients: [{name: client, nodes: n1, keys: 1}]
operations:
  - {at: 500ms, client: client1, set: k0, reply: ok}
  - {at: 1500ms, client: client1, keys: k0, reply: error}
faults:
  - {at: 1s, kind: crash, nodes: n2 n3, how: kill}
