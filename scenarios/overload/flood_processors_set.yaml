# The bottleneck is the processors. The cluster can take about 200 commands a second, and gets three
# times as many for twelve seconds.
name: flood_processors_set
proves: a flood of SET only slows the cluster down
duration: 29s
converge_within: 600s
cluster: {nodes: 3, step_cost: 20us, work_cost: {entry: 2ms, socket: 20us}}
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
    rate: 100
  - {<<: *load, name: rising, start: 5s, stop: 7s, rate: 600}
  - {<<: *load, name: flood, start: 7s, stop: 15s, rate: 600}
  - {<<: *load, name: ending, start: 15s, stop: 17s, rate: 600}
  - {<<: *load, name: settling, start: 17s, stop: 19s, rate: 100}
  - {<<: *load, name: after, start: 19s, stop: 29s, rate: 100}
expect:
  availability: measured
  objectives:
    - {clients: after, within: 1s, at_least: 100%}
  figures:
    - {figure: answered_permille, clients: flood, at_least: 234} # 70 % of what it can take
    - {figure: writes_in_doubt, at_most: 72} # 1 % of the flood
