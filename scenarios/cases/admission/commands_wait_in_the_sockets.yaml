# n3 is short of processor time. Each command that it begins is quick, so its credit never runs out,
# while the others wait in its sockets until their clients give up. They must be refused instead.
# proof: engine/node/coordinator/admission/admission.c
# - if (waited.nanoseconds > node->config.request_timeout.nanoseconds / 64)
# + if (waited.nanoseconds > node->config.request_timeout.nanoseconds * 400)
name: commands_wait_in_the_sockets
duration: 12s
cluster: {nodes: 3, node_settings: [{nodes: n3, work_cost: {entry: 5ms}}]}
clients: [{count: 2, nodes: n3, rate: 240, start: 2s, stop: 10s, keys: 20000, mix: {set: 1}}]
expect:
  availability: measured
  figures: [{figure: writes_in_doubt, at_most: 0}]
