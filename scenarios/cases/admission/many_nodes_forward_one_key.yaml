# Each of many nodes has little credit with the replicas of one key, but together they have far too
# much. A replica must refuse some of what is forwarded, or those writes end in doubt.
# proof: engine/node/coordinator/admission/admission.c
# - return lane->held >= lane->limit + margin &&
# + return false &&
name: many_nodes_forward_one_key
duration: 10s
converge_within: 600s
cluster: {nodes: 18, step_cost: 20us, work_cost: {entry: 2ms, socket: 20us}}
clients: [{count: 18, rate: 600, start: 2s, value_size: 100, keys: 1, mix: {set: 1}}]
expect:
  availability: measured
  marks: [forward_refused]
  figures: [{figure: writes_in_doubt, at_most: 0}]
