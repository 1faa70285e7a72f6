# The bottleneck is the one slow processor. The cluster can take about 81 commands a second, and
# gets three times as many for twelve seconds.
name: flood_one_processor_all_replicas_beside_writes
proves: a flood of SET to all replicas only slows the cluster down
duration: 29s
converge_within: 600s
cluster:
  nodes: 3
  keyspaces: [{prefix: f, w: 3, sloppy: false}, {prefix: q, dw: 0}]
  node_settings: [{nodes: n3, work_cost: {entry: 5ms}}]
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
    rate: 40.5
  - {<<: *load, name: rising, start: 5s, stop: 7s, rate: 243}
  - {<<: *load, name: flood, start: 7s, stop: 15s, rate: 243}
  - {<<: *load, name: ending, start: 15s, stop: 17s, rate: 243}
  - {<<: *load, name: settling, start: 17s, stop: 19s, rate: 40.5}
  - {<<: *load, name: after, start: 19s, stop: 29s, rate: 40.5}
  - {name: quiet, count: 6, key_prefix: q, keys: 500, value_size: 16, rate: 10, mix: {set: 1},
     start: 5s, stop: 17s}
expect:
  availability: measured
  objectives:
    - {clients: after, within: 1s, at_least: 100%}
  figures:
    - {figure: answered_permille, clients: flood, at_least: 234} # 70 % of what it can take
    - {figure: writes_in_doubt, at_most: 29} # 1 % of the flood
