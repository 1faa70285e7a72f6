# An update across regions needs three round trips, and its lane allowed twice that time. Clients
# with a timeout of one second had left by then.
# proof: engine/node/coordinator/admission/credit.c
# - lane->is_hurried && !lane->syncs_slowly ?
# + false ?
name: impatient_updates_on_a_narrow_line
duration: 16s
cluster:
  nodes: 6
  keyspace: {n: {east: 3, west: 3}, r: local, w: each}
  node_settings: [{nodes: n1..n3, datacentre: east}, {nodes: n4..n6, datacentre: west}]
network:
  datacentres: [{from: east, to: west, link: {latency: 60ms, bandwidth: 1MB}, shared: true}]
clients: # The cluster can take 69 a second.
  - &load {name: rising_east, count: 4, nodes: n1..n3, keys: 5000, mix: {getset: 1},
           value_size: 8KiB, values: random, timeout: 1s, retries: 2, rate: 104, start: 3s, stop: 5s}
  - {<<: *load, name: rising_west, nodes: n4..n6}
  - {<<: *load, name: east, start: 5s, stop: 15s}
  - {<<: *load, name: west, nodes: n4..n6, start: 5s, stop: 15s}
expect:
  availability: measured
  figures: # 1 % of the attempts
    - {figure: writes_in_doubt, clients: east, at_most: 28}
    - {figure: writes_in_doubt, clients: west, at_most: 28}
