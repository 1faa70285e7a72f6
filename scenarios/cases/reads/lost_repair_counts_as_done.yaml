# A write is on n1 alone. A strict read repairs it, and the others die before the repair arrives.
# The read must fail, or a later one would go back.
#
# The bug: A strict read counts a repair as done when the link to its replica breaks, so it returns
# a value that a later read misses.
# proof: engine/node/coordinator/read_round.c
# - return read_repair_take(request, member, false);
# + return read_repair_take(request, member, true);
# scenario: itself by quorums
name: lost_repair_counts_as_done
duration: 5s
cluster:
  nodes: 3
  partitions: 1
  keyspace: {n: 3, r: 2, w: 2, dw: 2, sloppy: false, strict: true}
  request_timeout: 300ms
  gossip_interval: 100ms
  reconnect_after: 20ms
  handoff_interval: 0
  anti_entropy_interval: 60s
  read_repair: false
  store: {sync: always}
clients: [{name: a, count: 4, keys: 1, failover: false}]
operations:
  - {at: 500ms, client: a1, node: n1, set: k0}
  - {at: 1s, client: a2, node: n1, set: k0}
  - {at: 2500ms, client: a3, node: n1, get: k0}
  - {at: 4s, client: a4, node: n2, get: k0}
faults:
  - {at: 1s, when: {mark: write_minted}, for: 100ms, kind: crash, nodes: n2 n3}
  - {at: 2500ms, when: {mark: read_repairs_first}, for: 100ms, kind: crash, nodes: n2 n3}
  - {at: 2550ms, kind: partition, groups: [n1, n2 n3]}
expect: {activity: measured, marks: [read_repairs_first]}
