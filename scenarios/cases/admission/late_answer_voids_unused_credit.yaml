# After the first late answers, a lane to another region still had unused credit. The flood took it,
# and the queue on the line grew beyond the timeout.
# proof: engine/node/coordinator/admission/credit.c
# - max_u64(useful, LANE_FIRST /
# + max_u64(16 * useful, LANE_FIRST /
name: late_answer_voids_unused_credit
duration: 10s
converge_within: 600s
cluster:
  nodes: 6
  hedge_after: 120ms
  keyspace: {n: {east: 3, west: 3}, r: local, w: each, sloppy: false}
  node_settings: [{nodes: n1..n3, datacentre: east}, {nodes: n4..n6, datacentre: west}]

network: {datacentres: [{from: east, to: west, shared: true, link: {latency: 40ms, bandwidth: 300KiB}}]}
clients:
  - &load {name: before, count: 6, start: 2s, stop: 5s, rate: 85, keys: 100000, value_size: 1000,
           values: random, mix: {set: 1}}
  - {<<: *load, name: flood, start: 5s, stop: 10s, rate: 514}
expect:
  availability: measured
  figures: [{figure: writes_in_doubt, at_most: 0}]
