# The bottleneck is the shared line. The cluster can take about 171 commands a second,
# and gets three times as many for twelve seconds.
name: flood_regions_line_set
proves: a flood of SET across two regions only slows the cluster down
duration: 24s
converge_within: 600s
cluster:
  nodes: 6
  hedge_after: 120ms
  keyspace: {n: {east: 3, west: 3}, r: local, w: each, sloppy: false}
  node_settings: [{nodes: n1..n3, datacentre: east}, {nodes: n4..n6, datacentre: west}]
network:
  datacentres: [{from: east, to: west, shared: true, link: {latency: 40ms, bandwidth: 300KiB}}]
clients:
  - &load {name: before, count: 6, start: 2s, stop: 5s, rate: 85, keys: 1000000, value_size: 1000,
           values: random, mix: {set: 1}}
  - {<<: *load, name: rising, start: 5s, stop: 7s, rate: 513}
  - {<<: *load, name: flood, start: 7s, stop: 15s, rate: 513}
  - {<<: *load, name: ending, start: 15s, stop: 17s, rate: 513}
  - {<<: *load, name: settling, start: 17s, stop: 19s}
  - {<<: *load, name: after, start: 19s, stop: 24s}
expect:
  availability: measured
  objectives:
    - {clients: after, within: 1s, at_least: 100%}
  figures:
    - {figure: answered_permille, clients: flood, at_least: 234} # 70 % of what it can take
    - {figure: writes_in_doubt, at_most: 61} # 1 % of the flood
