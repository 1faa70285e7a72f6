# An heir takes its own copy of a hint for unread where its disk has lost something newer.
#
# Made by dunlin-sim shrink from scenarios/topology/heir_has_damage.yaml, seed 1. It failed by
# convergence: the cluster did not converge within 60.000 s after the last fault: n7 still keeps 4
# hints: k31 for n6, k31 for n8, k31 for n2, k31 for n3
name: hint_unread_where_a_disk_has_damage
duration: 1010ms
converge_within: 60s
cluster:
  clock_bound: 0
  nodes: 9
  keyspaces:
    - {name: other, prefix: "other:", n: 1, r: 1, w: 1, sloppy: false}
  partitions: 16
  vnodes: 55
  request_timeout: 368ms
  hedge_after: 0
  store: {memtable: 16KiB}
network: {connection_timeout: 3715ms, link: {latency: {low: 300us}}}
disk:
  sync_latency: {low: 20ms}
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  unsynced: lost
clients:
  - {name: client, count: 3, keys: 90, context: none}
operations:
  - {at: 380ms, client: client2, node: n1, put: k31, size: 3035}
  - {at: 400ms, client: client3, node: n1, put: k31, size: 1553}
faults:
  - {at: 100ms, kind: lose, nodes: "n6 n9"}
  - {at: 700ms, kind: bit_rot, nodes: n7, files: table, bits: 5}
  - {at: 1s, kind: crash, nodes: "n1 n2 n3 n4 n5 n6 n7 n8 n9", for: 1ms, how: power}
reaches:
  - {figure: writes, at_least: 2}
  - {figure: hints_stored, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 9}
