# Each node may always have one update under way at each owner, and begins with several. Together
# they fill the line between the regions for longer than these clients wait.
# fails by: figures
name: impatient_updates_on_a_narrow_line
duration: 14s
cluster:
  nodes: 6
  keyspace: {n: {east: 3, west: 3}, r: local, w: each}
  node_settings: [{nodes: n1..n3, datacentre: east}, {nodes: n4..n6, datacentre: west}]
network:
  datacentres: [{from: east, to: west, link: {latency: 60ms, bandwidth: 1MB}, shared: true}]
clients: # The cluster can take 69 a second.
  - {name: flood, count: 8, node: any, keys: 5000, mix: {getset: 1}, value_size: 8KiB,
     values: random, timeout: 1s, retries: 2, rate: 207, start: 3s, stop: 13s}
expect:
  availability: measured
  figures: [{figure: writes_in_doubt, at_most: 60}] # 1 % of the attempts
