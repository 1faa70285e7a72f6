# The keyspace of a key is chosen as if it were in database 0.
# proof: engine/node/core/placement.c
# - uint32_t last = node->keyspace_count - 1;
# + uint32_t last = node->keyspace_count - 1; scope.database = SCOPE_DATABASE_0;
# scenario: quorums/numbered_databases topology/prefix_across_databases by quorums
name: keyspace_ignores_database
duration: 160ms
converge_within: 60s
cluster: {nodes: 2, keyspaces: [{name: single, database: 1, n: 1, sloppy: false}]}
clients:
  - {name: one, count: 1, database: 1}
operations:
  - {at: 130ms, client: one1, node: n2, get: k0}
faults:
  - at: 70ms
    kind: keyspaces
    cluster:
      keyspaces:
        - {name: single, database: 1, n: 1, sloppy: false}
        - {name: some, prefix: k1, n: 3, sloppy: false}
disk: {read_latency: {low: 3600us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
reaches:
  - {figure: reads, at_least: 1}
expect: {marks: [change_confirmed, paxos_map_chosen, paxos_accept_sent]}
