# n1 is dead to the end, and n2 is restarted in order, twice. A backup works all the same, and the
# commit gives n1 up. With five nodes and a sloppy quorum, there are fallbacks too.
name: orderly_stop_beside_a_dead_node
proves: an orderly stop blocks neither a backup nor the removal of a dead node
duration: 8s
cluster:
  nodes: {one_of: [3, 5]}
  keyspace: {n: 3, r: 2, w: 2, sloppy: {one_of: [true, false]}}
  partitions: 8
  request_timeout: 200ms
  gossip_interval: 80ms
  suspect_after: 250ms
  dead_after: 250ms
  store: {sync: {one_of: [interval, never]}}
clients:
  - {nodes: n3, rate: 30, start: 1s, stop: 3s, keys: 100, mix: {set: 1}}
faults:
  - {at: 2s, kind: crash, nodes: n1}
  - {at: 3100ms, for: 200ms, kind: stop, nodes: n2}
  - {at: 3700ms, for: 200ms, kind: stop, nodes: n2}
  - {at: 4500ms, kind: backup, nodes: n3}
  - {at: 5500ms, kind: leave, nodes: n1}
expect:
  activity: measured
  marks: [leaver_passed_over]
  figures:
    - {figure: backups_without_members, at_least: 1}
    - {figure: backups_at_risk, at_most: 0}
