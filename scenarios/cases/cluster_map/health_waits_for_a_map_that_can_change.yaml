# Two of three voters lose their disks. All nodes serve again, but no change of the map can be
# agreed on, so `health --wait` must not exit with 0 (margins).
# proof: server/procedures/view/cluster_view.c
# - return !view->map_is_stuck && (view->state
# + return (view->state
name: health_waits_for_a_map_that_can_change
duration: 8s
cluster: {nodes: 3, partitions: 2, gossip_interval: 100ms, anti_entropy_interval: 200ms}
faults:
  - {at: 100ms, kind: reweigh, nodes: n1}
  - {at: 2s, kind: disk_wipe, nodes: n2 n3, for: 50ms}
  - {at: 2100ms, kind: await_health, for: 5s}
expect: {activity: off}
