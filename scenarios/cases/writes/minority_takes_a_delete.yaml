# Clearing a cache needs no majority. One replica and a fallback take a DEL, as they take a SET.
# proof: engine/node/coordinator/write_query.c
# - request->put.is_client_delete && !quorum_queries_first(
# + false && !quorum_queries_first(
name: minority_takes_a_delete
duration: 5s
cluster: {nodes: 5, partitions: 8, request_timeout: 300ms, gossip_interval: 100ms, suspect_after: 300ms}
clients:
  - {count: 2, nodes: n1 n2, failover: false, keys: 20, rate: 60, mix: {set: 1, remove: 1}}
faults:
  - {at: 500ms, for: 4s, kind: partition, groups: [n1 n2 clients, rest]}
