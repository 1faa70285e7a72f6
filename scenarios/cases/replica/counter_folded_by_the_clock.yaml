# An owner folds every share whose end has passed, though its last increments may be elsewhere.
# proof: engine/node/replica/folding.c
# - return horizon_known(node, place);
# + return timestamp_later(horizon_known(node, place), node->clock.last);
# scenario: expiry/counters_wait_to_fold by updates
name: counter_folded_by_the_clock
duration: 12s
cluster:
  nodes: 3
  keyspace: {n: 3, r: 1, w: 1}
  partitions: 1
  request_timeout: 200ms
  gossip_interval: 100ms
  suspect_after: 200ms
  reconnect_after: 50ms
  anti_entropy_interval: 300ms
  store: {sync: always}
clients:
  - {name: near, nodes: n1, rate: 30, keys: 1, mix: {incr: 1}}
  - {name: far, nodes: n3, rate: 10, keys: 1, mix: {incr: 1}}
faults:
  - {at: 300ms, for: 10s, kind: partition, groups: [n1 n2 near, n3 far]}
  - {repeat: 16, of: {at: 5s..10s, for: 20ms, kind: crash, nodes: n1 n2}}
expect:
  figures: [{figure: shares_max, at_least: 9}]
