# The bottleneck is disks that need half a second for a sync. The cluster can take about 175
# commands a second, and gets three times as many for twelve seconds.
name: flood_slowly_syncing_disks_linearizable_beside_writes
proves: a flood of linearizable SET only slows the cluster down
duration: 29s
converge_within: 600s
cluster: {nodes: 3, keyspaces: [{prefix: f, linearizable: true}, {prefix: q, dw: 0}]}
disk: {bandwidth: 200KiB, sync_latency: 500ms}
clients:
  - <<: &load
      count: 6
      key_prefix: f
      value_size: 1000
      keys: 1000000
      values: random
      mix: {set: 1}
    name: before
    start: 2s
    stop: 5s
    rate: 87.5
  - {<<: *load, name: rising, start: 5s, stop: 7s, rate: 525}
  - {<<: *load, name: flood, start: 7s, stop: 15s, rate: 525}
  - {<<: *load, name: ending, start: 15s, stop: 17s, rate: 525}
  - {<<: *load, name: settling, start: 17s, stop: 19s, rate: 87.5}
  - {<<: *load, name: after, start: 19s, stop: 29s, rate: 87.5}
  - {name: quiet, count: 6, key_prefix: q, keys: 500, value_size: 16, rate: 10, mix: {set: 1},
     start: 5s, stop: 17s}
expect:
  availability: measured
  objectives:
    - {clients: after, within: 2400ms, at_least: 100%}
  figures:
    - {figure: answered_permille, clients: flood, at_least: 234} # 70 % of what it can take
    - {figure: writes_in_doubt, at_most: 63} # 1 % of the flood
