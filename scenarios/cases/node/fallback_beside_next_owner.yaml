# While a partition moves, a fallback may share its host with a next owner.
# proof: engine/node/core/moving.c
# - for (uint32_t place = 0; place < list->owners && host.size > 0; place++)
# + for (uint32_t place = 0; place < list->owners && host.size == 0; place++)
# scenario: topology/hosts_share_no_quorum by acknowledgements quorums
name: fallback_beside_next_owner
duration: 12s
cluster:
  nodes: 10
  founders: 8
  partitions: 64
  keyspace: {n: 3, r: 2, w: 2}
  node_settings:
    - {nodes: "n1 n2", host: a}
    - {nodes: "n3 n4", host: b}
    - {nodes: "n5 n6 n9", host: c}
    - {nodes: "n7 n8 n10", host: d}
  store: {log_segment: 256KiB}
clients:
  - {name: client, count: 6, in_flight: 682, keys: 200}
operations:
  - {at: 5979231357ns, client: client3, node: n7, set: k197, size: 100}
faults:
  - {at: 1s, kind: pause, nodes: "n1 n2", for: 9s}
  - {at: 2s, kind: join, nodes: "n9 n10"}
  - {at: 6s, kind: pause, nodes: "n3 n4", for: 4s}
expect: {activity: off, marks: [write_hedged, forward_hedged, recount_begun]}
network: {link: {latency: {low: 5ms}}}
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
reaches:
  - {figure: hints_stored, at_least: 2}
