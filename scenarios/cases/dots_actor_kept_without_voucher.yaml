# A killed process keeps its actor although others were told of what its log never took.
#
# Made by dunlin-sim shrink from scenarios/disks/full_disk_dots.yaml, seed 3. It failed by
# lost_concurrency: write #3 to k3 (acknowledged at 0.017574 s) is gone, and #4, whose writer had
# not seen it, is there alone
name: dots_actor_kept_without_voucher
duration: 31100us
converge_within: 60s
cluster: {nodes: 2, keyspace: {r: 1, w: 1}, hedge_after: 10ms}
clients:
  - {name: writer, count: 1, context: none}
operations:
  - {at: 1ms, client: writer1, put: k3}
  - {at: 1ms, client: writer1, put: k3}
  - {at: 1ms, client: writer1, node: n2, put: k3}
  - {at: 31ms, client: writer1, node: n2, merge: k3}
faults:
  - {at: 1ms, kind: disk, nodes: n2, disk: {capacity: 1125}}
  - {at: 20ms, kind: crash, nodes: "n1 n2"}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 1ms}
  unsynced: lost
reaches:
  - {figure: writes, at_least: 4}
  - {figure: reads, at_least: 1}
  - {figure: restarts, at_least: 2}
  - {figure: disk_errors, at_least: 2}
