# A strict write takes its timestamp from one replica fewer than a quorum.
# proof: engine/node/coordinator/quorum/quorum_round.c
# - return meet_r(round, slots) || (!moves && quorum_count(slots) >= quorum->w && has_own);
# + return meet_r(round, slots) || (!moves && quorum_count(slots) + 1 >= quorum->w && has_own);
# scenario: strict_many_writers by linearizability regular_reads write_order lost_writes
name: order_query_asks_too_few
duration: 11ms
converge_within: 90s
cluster: {nodes: 2, keyspace: {strict: true}}
clients:
  - {name: writer, count: 1}
operations:
  - {at: 10ms, client: writer1, set: k0}
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
network: {link: {latency: {low: 300us}}}
