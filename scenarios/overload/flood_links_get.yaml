# The bottleneck is the links. The cluster can take about 150 commands a second, and gets three
# times as many for twelve seconds.
name: flood_links_get
proves: a flood of GET only slows the cluster down
duration: 29s
converge_within: 600s
cluster: {nodes: 3}
clients:
  - <<: &load
      count: 6
      key_prefix: f
      value_size: 1000
      keys: 2000
      values: random
      mix: {get: 1}
    name: before
    start: 2s
    stop: 5s
    rate: 75
    stored: true
  - {<<: *load, name: rising, start: 5s, stop: 7s, rate: 450}
  - {<<: *load, name: flood, start: 7s, stop: 15s, rate: 450}
  - {<<: *load, name: ending, start: 15s, stop: 17s, rate: 450}
  - {<<: *load, name: settling, start: 17s, stop: 19s, rate: 75}
  - {<<: *load, name: after, start: 19s, stop: 29s, rate: 75}
faults:
  - {at: 500ms, kind: link, from: all, to: all, link: {bandwidth: 64KiB}}
expect:
  availability: measured
  objectives:
    - {clients: after, within: 1s, at_least: 100%}
  figures:
    - {figure: answered_permille, clients: flood, at_least: 234} # 70 % of what it can take
