# A write meets a processor's queue about three times as often as a read. With one threshold for
# both, a flood that reads each key before it writes it had all reads served, and hardly a write.
# proof: engine/node/coordinator/admission/credit.c
# - credit->late_writes, now) ? 4 * took
# + credit->late_writes, now) ? took
name: reads_crowd_out_writes
duration: 9s
cluster: {nodes: 3, work_cost: {entry: 500us}}
clients:
  - &load {name: rising, count: 8, node: any, keys: 5000, mix: {put: 1}, rate: 1860, start: 2s,
           stop: 5s}
  - {<<: *load, name: flood, start: 5s, stop: 9s}
expect:
  availability: measured
  objectives: [{clients: flood, at_least: 10%}] # a third would be the capacity
