# Every node loses the log that has the newest cluster map, and all go back to the one before. The
# checker must not wait for a map that no disk has.
# proof: harness/run/cluster/run_map.c
# - EXCUSE_MAP_LOST, have_all_lost_the_map(run)
# + EXCUSE_MAP_LOST, false
name: all_logs_lose_the_newest_map
duration: 8s
converge_within: 30s
cluster:
  nodes: 3
  partitions: 4
  node_settings:
    - {nodes: all, old_program: true}
clients:
  - {name: client, count: 1, rate: 10, keys: 5}
faults:
  - {at: 1s, kind: reweigh, nodes: n1}
  - {at: 3s, kind: upgrade, nodes: all, for: 500ms}
  - {at: 5s, kind: reweigh, nodes: n2}
  - {at: 7s, kind: log_missing, nodes: all, for: 100ms}
