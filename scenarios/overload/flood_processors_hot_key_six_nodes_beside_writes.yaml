# The bottleneck is the processors. The cluster can take about 88 commands a second, and gets three
# times as many for twelve seconds.
name: flood_processors_hot_key_six_nodes_beside_writes
proves: a flood of INCR of one key only slows the cluster down
duration: 29s
converge_within: 600s
cluster:
  nodes: 6
  step_cost: 20us
  work_cost: {entry: 2ms, socket: 20us}
  keyspaces: [{prefix: q, dw: 0}]
clients:
  - <<: &load
      count: 6
      key_prefix: f
      value_size: 100
      keys: 1
      values: random
      mix: {incr: 1}
    name: before
    start: 2s
    stop: 5s
    rate: 44
  - {<<: *load, name: rising, start: 5s, stop: 7s, rate: 264}
  - {<<: *load, name: flood, start: 7s, stop: 15s, rate: 264}
  - {<<: *load, name: ending, start: 15s, stop: 17s, rate: 264}
  - {<<: *load, name: settling, start: 17s, stop: 19s, rate: 44}
  - {<<: *load, name: after, start: 19s, stop: 29s, rate: 44}
  - {name: quiet, count: 6, key_prefix: q, keys: 500, value_size: 16, rate: 10, mix: {set: 1},
     start: 5s, stop: 17s}
expect:
  availability: measured
  objectives:
    - {clients: after, within: 1s, at_least: 100%}
  figures:
    - {figure: answered_permille, clients: flood, at_least: 234} # 70 % of what it can take
    - {figure: writes_in_doubt, at_most: 31} # 1 % of the flood
