# The bottleneck is the disks. The cluster can take about 125 commands a second, and gets three
# times as many for twelve seconds.
name: flood_disks_set_node_down
proves: a flood of SET only slows the cluster down
duration: 29s
converge_within: 600s
cluster: {nodes: 3, store: {log_allocate: false}}
disk: {bandwidth: 200KiB}
clients:
  - <<: &load
      count: 6
      nodes: n1 n2
      key_prefix: f
      value_size: 1000
      keys: 1000000
      values: random
      mix: {set: 1}
    name: before
    start: 2s
    stop: 5s
    rate: 62.5
  - {<<: *load, name: rising, start: 5s, stop: 7s, rate: 375}
  - {<<: *load, name: flood, start: 7s, stop: 15s, rate: 375}
  - {<<: *load, name: ending, start: 15s, stop: 17s, rate: 375}
  - {<<: *load, name: settling, start: 17s, stop: 19s, rate: 62.5}
  - {<<: *load, name: after, start: 19s, stop: 29s, rate: 62.5}
faults:
  - {at: 500ms, kind: crash, nodes: n3}
expect:
  availability: measured
  objectives:
    - {clients: after, within: 1s, at_least: 100%}
  figures:
    - {figure: answered_permille, clients: flood, at_least: 234} # 70 % of what it can take
    - {figure: writes_in_doubt, at_most: 45} # 1 % of the flood
