# The processors are the bottleneck, so replicas answer in batches. One that passed for stopped
# between two batches was left out, and the repair of those writes prolonged the overload.
# proof: engine/node/coordinator/admission/admission_gate.c
# - lane->held >= jammed_from(lane) ? lane->timeout / 2 : 0;
# + 0 * jammed_from(lane);
name: busy_replica_gets_no_hints
seed_offset: 1
duration: 9s
converge_within: 600s
cluster: {nodes: 3, step_cost: 20us, work_cost: {entry: 2ms, socket: 20us}}
clients: [{count: 6, rate: 600, start: 2s, value_size: 100, keys: 1000000, mix: {set: 1}}]
expect:
  availability: measured
  marks: [overload_refused]
  figures: [{figure: hints_stored, at_most: 20}]
