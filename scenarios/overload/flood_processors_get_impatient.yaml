# The bottleneck is the processors. The cluster can take about 450 commands a second, and gets three
# times as many for twelve seconds.
name: flood_processors_get_impatient
proves: a flood of GET only slows the cluster down
duration: 29s
converge_within: 600s
cluster: {nodes: 3, step_cost: 20us, work_cost: {entry: 2ms, socket: 20us}}
clients:
  - <<: &load
      count: 6
      key_prefix: f
      value_size: 100
      keys: 2000
      values: random
      mix: {get: 1}
      retries: 2
      timeout: 1s
    name: before
    start: 2s
    stop: 5s
    rate: 225
    stored: true
  - {<<: *load, name: rising, start: 5s, stop: 7s, rate: 1350}
  - {<<: *load, name: flood, start: 7s, stop: 15s, rate: 1350}
  - {<<: *load, name: ending, start: 15s, stop: 17s, rate: 1350}
  - {<<: *load, name: settling, start: 17s, stop: 19s, rate: 225}
  - {<<: *load, name: after, start: 19s, stop: 29s, rate: 225}
expect:
  availability: measured
  objectives:
    - {clients: after, within: 1s, at_least: 100%}
  figures:
    - {figure: answered_permille, clients: flood, at_least: 234} # 70 % of what it can take
