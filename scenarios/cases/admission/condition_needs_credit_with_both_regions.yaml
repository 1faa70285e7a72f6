# A conditional write needs a majority of both regions, also with `w: local`. It passed the full
# lanes to the other region as a plain write may, and ended in doubt.
# proof: engine/node/coordinator/admission/admission_gate.c
# - need == ADMISSION_CONDITION ?
# + false ?
name: condition_needs_credit_with_both_regions
seed_offset: 1
duration: 10s
converge_within: 600s
cluster:
  nodes: 6
  hedge_after: 120ms
  keyspace: {n: {east: 3, west: 3}, r: local, w: local}
  node_settings: [{nodes: n1..n3, datacentre: east}, {nodes: n4..n6, datacentre: west}]

network: {datacentres: [{from: east, to: west, shared: true, link: {latency: 40ms, bandwidth: 300KiB}}]}
clients:
  - &load {name: before, count: 6, start: 2s, stop: 5s, rate: 59, keys: 100000, value_size: 1000,
           values: random, mix: {setnx: 1}}
  - {<<: *load, name: flood, start: 5s, stop: 10s, rate: 355}
expect:
  availability: measured
  figures: [{figure: writes_in_doubt, at_most: 0}]
