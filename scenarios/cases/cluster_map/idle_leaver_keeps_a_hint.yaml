# n5 owns no partition, but keeps a hint for n3. It must not leave before it has delivered that
# hint, which is the last copy once n2 has lost its disk.
# proof: engine/cluster/map/cluster_map_owners.c
# - move_for_idle_leavers(draft);
# proof: engine/cluster/map/cluster_map_draft.c
# - STANDING_LEAVING && moves_end
# + STANDING_LEAVING
name: idle_leaver_keeps_a_hint
duration: 6s
cluster:
  nodes: 5
  keyspace: {n: 2, r: 1, w: 2, sloppy: true, dw: 0}
  partitions: 1
  gossip_interval: 80ms
clients:
  - {name: writer, count: 1, keys: 1}
operations:
  - {at: 2s, client: writer1, node: n2, set: k0}
faults:
  - {at: 1s, kind: stop, nodes: n3, for: 4s}
  - {at: 2500ms, kind: leave, nodes: n5}
  - {at: 4500ms, kind: disk_wipe, nodes: n2, for: 10ms}
expect:
  activity: off
  marks: [write_acknowledged_by_hints]
  figures:
    - {figure: writes_lost_excused, at_most: 0}
