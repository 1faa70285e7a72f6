# Made by dunlin-sim shrink from scenarios/topology/forced_map.yaml, seed 3. It failed by
# convergence: the cluster did not converge within 120.000 s after the last fault: most voters have
# lost their disks, and no map could be forced
#
# The bug: A forced map names the lives of the lost disks, so no member can agree on it.
# proof: engine/cluster/map/cluster_map_change.c
# - member->life = fates[i].life;
# + member->life += 0;
# scenario: topology/forced_map by convergence
name: forced_map_keeps_old_lives
duration: 252ms
cluster:
  nodes: 3
  founders: 3
  keyspace: {n: 3, r: 2, w: 3, sloppy: false, dw: 0}
  partitions: 16
  gossip_interval: 100ms
faults:
  - {at: 10ms, kind: reweigh, nodes: n1}
  - {at: 250ms, kind: disk_wipe, nodes: "n1 n2", for: 10ms}
expect: {activity: measured, availability: measured}
network: {link: {latency: {low: 300us}}}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 20ms}
  unsynced: lost
reaches:
  - {figure: restarts, at_least: 1}
