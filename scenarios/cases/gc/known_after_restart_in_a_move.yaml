# The default keyspace gets a second copy, and the move waits for a node that is away. Meanwhile the
# only owner that saw a delete through restarts. It must still know the keys that it had, because
# the other owner returns with a disk from before the delete.
# proof: engine/node/replica/gc/horizon_saved.c
# - list == NULL || owner_place(node, partition, key_class, node->self) < list->before
# + moving_list_of(&node->moving, partition, KEYS_ANY) == NULL
name: known_after_restart_in_a_move
duration: 6s
cluster:
  nodes: 3
  keyspace: {n: 1, dw: 0}
  keyspaces:
    - {name: pair, prefix: "p:", n: 2, r: 2, w: 2, sloppy: false, dw: 0}
  partitions: 8
  request_timeout: 150ms
  gossip_interval: 80ms
  suspect_after: 250ms
  dead_after: 250ms
  anti_entropy_interval: 200ms
  store: {sync: always}
clients:
  - {name: writer, rate: 200, start: 300ms, stop: 500ms, key_prefix: "p:", keys: 20, mix: {set: 1}}
  - {name: deleter, rate: 200, start: 1200ms, stop: 1500ms, key_prefix: "p:", keys: 20, mix: {delete: 1}}
faults:
  - {at: 700ms, for: 10ms, kind: disk_snapshot, nodes: n1}
  - {at: 3900ms, for: 1500ms, kind: disk_rollback, nodes: n1}
  - {at: 4s, kind: keyspaces, cluster: {keyspace: {n: 2}}}
  - {at: 5s, for: 100ms, kind: crash, nodes: n2 n3}
reaches:
  - {figure: tombstones_removed, at_least: 10}
