# The keyspace has w = 2, but a client asks for one copy, on a node that is cut off and removed.
# Then the others call that node dead. They must wait for it all the same.
# proof: case map_deaf_leaver_ignored
name: leaver_has_a_write_that_asked_for_one_copy
duration: 5s
cluster:
  nodes: 3
  keyspace: {n: 3, r: 2, w: 2, sloppy: false, dw: 0}
  partitions: 4
  request_timeout: 150ms
  gossip_interval: 80ms
  suspect_after: 250ms
  dead_after: 250ms
  store: {sync: always}
clients:
  - {name: hasty, nodes: n1, failover: false, rate: 50, start: 1100ms, stop: 2500ms, keys: 100, mix: {put: 1}, context: none, request: {w: 1}}
faults:
  - {at: 1s, for: 3500ms, kind: partition, groups: [n1 hasty, rest]}
  - {at: 1010ms, kind: leave, nodes: n1}
expect: {activity: off, durability: checked}
reaches:
  - {figure: writes, at_least: 1}
