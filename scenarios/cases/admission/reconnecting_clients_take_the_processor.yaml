# Each event costs a millisecond. A client that times out closes its connection and opens another,
# so merely reading this flood takes 78 % of a processor once the first commands have timed out.
# The node took its credit back too late, and only with itself.
# proof: engine/node/coordinator/admission/admission.c
# - if (waited.nanoseconds > node->config.request_timeout.nanoseconds / 64)
# + if (waited.nanoseconds > node->config.request_timeout.nanoseconds / 4)
name: reconnecting_clients_take_the_processor
duration: 16s
cluster: {nodes: 6, step_cost: 1ms}
clients: # The cluster can take 520 a second.
  - &load {name: rising, count: 12, rate: 1560, start: 2s, stop: 5s, timeout: 1s, keys: 5000,
           mix: {incr: 1}}
  - {<<: *load, name: flood, count: 24, start: 5s, stop: 11s}
  - {<<: *load, name: after, count: 6, rate: 156, start: 13s, stop: 16s}
expect:
  objectives: [{clients: flood, at_least: 23%}, {clients: after, at_least: 100%}]
  figures: [{figure: writes_in_doubt, clients: flood, at_most: 94}] # 1 % of the flood
