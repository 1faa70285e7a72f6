# The bottleneck is the disks. The cluster can take about 194 commands a second, and gets three
# times as many for twelve seconds.
name: flood_disks_dset
proves: a flood of DSET only slows the cluster down
duration: 29s
converge_within: 600s
cluster: {nodes: 3}
disk: {bandwidth: 200KiB}
clients:
  - <<: &load
      count: 6
      key_prefix: f
      value_size: 1000
      keys: 1000000
      values: random
      mix: {put: 1}
    name: before
    start: 2s
    stop: 5s
    rate: 97
  - {<<: *load, name: rising, start: 5s, stop: 7s, rate: 582}
  - {<<: *load, name: flood, start: 7s, stop: 15s, rate: 582}
  - {<<: *load, name: ending, start: 15s, stop: 17s, rate: 582}
  - {<<: *load, name: settling, start: 17s, stop: 19s, rate: 97}
  - {<<: *load, name: after, start: 19s, stop: 29s, rate: 97}
expect:
  availability: measured
  objectives:
    - {clients: after, within: 1s, at_least: 100%}
  figures:
    - {figure: answered_permille, clients: flood, at_least: 234} # 70 % of what it can take
    - {figure: writes_in_doubt, at_most: 69} # 1 % of the flood
