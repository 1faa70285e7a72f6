# An update's lane learns of a queue only after several round trips. By then a flood had put more
# before the disks than they could do in a timeout.
# proof: engine/node/coordinator/admission/admission_gate.c
# - lane_is_idle(lane, node->now) ? NULL : lane;
# + true ? NULL : lane;
name: updates_outrun_the_disks
duration: 10s
converge_within: 600s
cluster:
  nodes: 6
  hedge_after: 120ms
  keyspace: {n: {east: 3, west: 3}, linearizable: true}
  node_settings: [{nodes: n1..n3, datacentre: east}, {nodes: n4..n6, datacentre: west}]
disk: {bandwidth: 140KiB}
network: {datacentres: [{from: east, to: west, link: {latency: 40ms}}]}
clients:
  - &load {name: before, count: 6, start: 2s, stop: 5s, rate: 65, keys: 100000, value_size: 1000,
           values: random, mix: {setnx: 1}}
  - {<<: *load, name: flood, start: 5s, stop: 10s, rate: 570}
expect:
  availability: measured
  figures: [{figure: writes_in_doubt, at_most: 10}]
