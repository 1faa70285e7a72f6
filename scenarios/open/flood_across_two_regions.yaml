# Each lane for updates that cross regions begins with credit for 64. All of them together admit far
# more than the disks can do in a timeout, so the flood's first writes end in doubt.
# fails by: figures
name: flood_across_two_regions
duration: 17s
converge_within: 600s
cluster:
  nodes: 6
  hedge_after: 120ms
  keyspace: {n: {east: 3, west: 3}, linearizable: true}
  node_settings: [{nodes: n1..n3, datacentre: east}, {nodes: n4..n6, datacentre: west}]
disk: {bandwidth: 200KiB}
network: {datacentres: [{from: east, to: west, link: {latency: 40ms}}]}
clients:
  - &load {name: before, count: 6, start: 2s, stop: 5s, rate: 95, keys: 100000, value_size: 1000,
           values: random, mix: {setnx: 1}}
  - {<<: *load, name: flood, start: 5s, stop: 17s, rate: 570}
expect:
  availability: measured
  figures: [{figure: writes_in_doubt, at_most: 68}] # 1 % of the flood
