# A node keeps its actor across a life that a full disk took no note of, and gives dots twice.
#
# Made by dunlin-sim shrink from scenarios/disks/full_disk_stop.yaml, seed 1. It failed by
# lost_concurrency: write #3 to k40 (acknowledged at 0.027313 s) is gone, and #4, whose writer had
# not seen it, is there alone
# proof: engine/node/node_start_life.c
# - draw_actor(node); healing_note_new_actor
# + node->identity.actor = node->member_ids[node->self]; healing_note_new_actor
name: dots_actor_kept_by_unnoted_life
seed_offset: 1
duration: 364ms
converge_within: 60s
cluster:
  clock_bound: 0
  nodes: 3
  reconnect_after: 1ms
  store: {sync: never, log_allocate: false}
  keyspace: {dw: 0}
  partitions: 64
clients:
  - {name: writer, count: 2, context: none}
operations:
  - {at: 3ms, client: writer1, put: k40}
  - {at: 4ms, client: writer1, put: k40}
  - {at: 25ms, client: writer1, node: n3, put: k40}
  - {at: 350ms, client: writer2, node: n3, put: k40}
faults:
  - {at: 10ms, kind: crash, nodes: "n1 n2 n3", for: 10ms}
  - {at: 30ms, kind: disk, nodes: n3, for: 300ms, disk: {capacity: 1KiB}}
  - {at: 29ms, kind: crash, nodes: n3, for: 1ms, how: power}
  - {at: 300ms, kind: stop, nodes: n3, for: 45ms}
  - {at: 340ms, kind: crash, nodes: "n1 n2 n3", for: 10ms}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 1ms}
  unsynced: lost
reaches:
  - {figure: writes, at_least: 4}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 7}
  - {figure: disk_errors, at_least: 3}
