# The only replica loses a value behind its Merkle tree, and the key is written again. DBSIZE counts
# both values until the scrub, and the checker took that for a broken promise.
# proof: harness/judge/oracles/oracle_walks.c
# - return hidden.most;
# + return 0;
name: lost_value_stays_in_the_count
duration: 2s
cluster: {nodes: 1, partitions: 4, keyspace: {n: 1, r: 1, w: 1}}
clients:
  - {name: client, count: 1, keys: 1}
operations:
  - {at: 100ms, client: client1, set: k0}
  - {at: 400ms, client: client1, set: k0}
  - {at: 500ms, client: client1, keys: k0}
faults:
  - {at: 200ms, for: 1s, kind: wrong_tree, nodes: n1}
expect: {marks: [partitions_counted]}
