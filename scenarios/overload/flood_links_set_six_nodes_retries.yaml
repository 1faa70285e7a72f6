# The bottleneck is the links. The cluster can take about 275 commands a second, and gets three
# times as many for twelve seconds.
name: flood_links_set_six_nodes_retries
proves: a flood of SET only slows the cluster down
duration: 29s
converge_within: 600s
cluster: {nodes: 6}
clients:
  - <<: &load
      count: 6
      key_prefix: f
      value_size: 1000
      keys: 1000000
      values: random
      mix: {set: 1}
      retries: 2
    name: before
    start: 2s
    stop: 5s
    rate: 137.5
  - {<<: *load, name: rising, start: 5s, stop: 7s, rate: 825}
  - {<<: *load, name: flood, start: 7s, stop: 15s, rate: 825}
  - {<<: *load, name: ending, start: 15s, stop: 17s, rate: 825}
  - {<<: *load, name: settling, start: 17s, stop: 19s, rate: 137.5}
  - {<<: *load, name: after, start: 19s, stop: 29s, rate: 137.5}
faults:
  - {at: 500ms, kind: link, from: all, to: all, link: {bandwidth: 64KiB}}
expect:
  availability: measured
  objectives:
    - {clients: after, within: 1s, at_least: 100%}
  figures:
    - {figure: answered_permille, clients: flood, at_least: 234} # 70 % of what it can take
    - {figure: writes_in_doubt, at_most: 99} # 1 % of the flood
