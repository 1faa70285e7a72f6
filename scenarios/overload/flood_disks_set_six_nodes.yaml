# The bottleneck is the disks. The cluster can take about 338 commands a second, and gets three
# times as many for twelve seconds.
name: flood_disks_set_six_nodes
proves: a flood of SET only slows the cluster down
duration: 29s
converge_within: 600s
cluster: {nodes: 6}
disk: {bandwidth: 200KiB}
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
    rate: 169
  - {<<: *load, name: rising, start: 5s, stop: 7s, rate: 1014}
  - {<<: *load, name: flood, start: 7s, stop: 15s, rate: 1014}
  - {<<: *load, name: ending, start: 15s, stop: 17s, rate: 1014}
  - {<<: *load, name: settling, start: 17s, stop: 19s, rate: 169}
  - {<<: *load, name: after, start: 19s, stop: 29s, rate: 169}
expect:
  availability: measured
  objectives:
    - {clients: after, within: 1s, at_least: 100%}
  figures:
    - {figure: answered_permille, clients: flood, at_least: 234} # 70 % of what it can take
    - {figure: writes_in_doubt, at_most: 121} # 1 % of the flood
