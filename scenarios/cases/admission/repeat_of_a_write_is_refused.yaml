# Writes of a hot key are overtaken and repeated. A busy replica refused the repeat like a new
# write, which left the stored first copy in doubt.
# proof: engine/node/coordinator/coordinator.c
# - (!operation->is_repeat &&
# + (true &&
name: repeat_of_a_write_is_refused
duration: 6s
converge_within: 600s
cluster: {nodes: 18, step_cost: 20us, work_cost: {entry: 2ms, socket: 20us}}
clients: [{count: 18, rate: 600, start: 2s, value_size: 100, keys: 1, mix: {set: 1}}]
expect:
  availability: measured
  marks: [forward_refused]
  figures: [{figure: writes_in_doubt, at_most: 0}]
