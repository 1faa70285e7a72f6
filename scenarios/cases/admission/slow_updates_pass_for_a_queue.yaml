# An update across two regions takes most of request_timeout, however few there are. Admission must
# not take that way for a queue, and refuse a light load.
# proof: engine/node/coordinator/admission/credit.c
# - min_u64(2 * base + eighth / 2, halfway)
# + min_u64(min_u64(2 * base + eighth / 2, 5 * eighth), halfway)
name: slow_updates_pass_for_a_queue
duration: 20s
cluster:
  nodes: 2
  request_timeout: 1s
  keyspace: {n: {east: 1, west: 1}, r: all, w: each}
  node_settings: [{nodes: n1, datacentre: east}, {nodes: n2, datacentre: west}]
network: {datacentres: [{from: east, to: west, link: {latency: 140ms}}]}
clients: [{count: 2, nodes: n1, rate: 30, start: 3s, keys: 100, mix: {incr: 1}}]
expect:
  figures: [{figure: writes_refused, at_most: 0}]
