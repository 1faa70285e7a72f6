# A busy processor looks at its lines seldom, and each look refused only 16 commands. So commands
# waited until their clients had given up and retried, and next to nothing was served.
# proof: engine/node/client/session/admission_queue.c
# - due + (are_patient ? timeout.nanoseconds / 8 : 0)
# + UINT64_MAX
name: refusals_too_slow_for_clients_that_retry
duration: 7s
cluster: {nodes: 3, work_cost: {entry: 500us}}
clients:
  - &load {name: rising, count: 8, node: any, keys: 5000, mix: {set: 1}, timeout: 1s, retries: 2,
           rate: 2700, start: 2s, stop: 5s}
  - {<<: *load, name: flood, start: 5s, stop: 7s}
expect:
  availability: measured
  figures: [{figure: writes_in_doubt, clients: flood, at_most: 54}] # 1 % of them
