# The bottleneck is the processors. The cluster can take about 225 commands a second, and gets three
# times as many for twelve seconds.
name: flood_processors_set_six_nodes
proves: a flood of SET only slows the cluster down
duration: 29s
converge_within: 600s
cluster: {nodes: 6, step_cost: 20us, work_cost: {entry: 2ms, socket: 20us}}
clients:
  - <<: &load
      count: 6
      key_prefix: f
      value_size: 100
      keys: 1000000
      values: random
      mix: {set: 1}
    name: before
    start: 2s
    stop: 5s
    rate: 112.5
  - {<<: *load, name: rising, start: 5s, stop: 7s, rate: 675}
  - {<<: *load, name: flood, start: 7s, stop: 15s, rate: 675}
  - {<<: *load, name: ending, start: 15s, stop: 17s, rate: 675}
  - {<<: *load, name: settling, start: 17s, stop: 19s, rate: 112.5}
  - {<<: *load, name: after, start: 19s, stop: 29s, rate: 112.5}
expect:
  availability: measured
  objectives:
    - {clients: after, within: 1s, at_least: 100%}
  figures:
    - {figure: answered_permille, clients: flood, at_least: 234} # 70 % of what it can take
    - {figure: writes_in_doubt, at_most: 81} # 1 % of the flood
