# All links of a host share its bandwidth. Under a flood of conditional writes, several in a hundred
# end in doubt.
# fails by: figures
name: flood_on_narrow_hosts
duration: 17s
converge_within: 600s
cluster: {nodes: 6}
network: {host_bandwidth: 200KiB}
clients:
  - &load {name: before, count: 6, start: 2s, stop: 5s, rate: 121, keys: 100000, value_size: 1000,
           values: random, mix: {setnx: 1}}
  - {<<: *load, name: flood, start: 5s, stop: 17s, rate: 727}
expect:
  availability: measured
  figures: [{figure: writes_in_doubt, at_most: 87}] # 1 % of the flood
