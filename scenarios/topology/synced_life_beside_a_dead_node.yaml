# n1 is dead to the end. n2 has synced every write when it loses its power, and it starts again with
# another setting. It has lost nothing, so a backup works, and the commit gives n1 up.
name: synced_life_beside_a_dead_node
proves: a crash with sync always blocks neither a backup nor the removal of a dead node
duration: 17s
cluster:
  nodes: {one_of: [3, 5]}
  keyspace: {n: 3, r: 2, w: 2, sloppy: {one_of: [true, false]}, dw: 0}
  partitions: 8
  request_timeout: 200ms
  gossip_interval: 80ms
  suspect_after: 250ms
  dead_after: 250ms
  store: {sync: always}
clients:
  - {nodes: n3, rate: 30, start: 10s, stop: 12s, keys: 100, mix: {set: 1}}
faults:
  - {at: 11s, kind: crash, nodes: n1}
  - {at: 12100ms, for: 200ms, kind: settings, nodes: n2, how: power, cluster: {store: {sync: never}}}
  - {at: 13500ms, kind: backup, nodes: n3}
  - {at: 14500ms, kind: leave, nodes: n1}
expect:
  activity: measured
  marks: [leaver_passed_over]
  figures:
    - {figure: backups_without_members, at_least: 1}
    - {figure: backups_at_risk, at_most: 0}
