# The founder has restarted and served alone before its snapshot was taken. That service was by the
# right map, so it reports nothing when the members that have joined since find it in time.
# proof: engine/node/replica/loss/log_positions.c
# - lives->of[i].incarnation > incarnation &&
# + (incarnation > 0) &&
name: old_founder_served_before_its_snapshot
edition: 2
duration: 12s
cluster: {nodes: 3, founders: 1, partitions: 4}
clients: [{name: a, count: 1, keys: 4}]
operations:
  - {at: 1s, client: a1, node: n1, set: k0}
  - {at: 8s, client: a1, node: n1, set: k1}
faults:
  - {at: 200ms, kind: stop, nodes: n1, for: 100ms}
  - {at: 1500ms, kind: live_snapshot, nodes: n1}
  - {at: 2s, kind: join, nodes: n2 n3}
  - {at: 10s, kind: disk_rollback, nodes: n1, for: 100ms}
expect: {activity: off, margins: checked, marks: [rollback_noticed, map_skipped]}
