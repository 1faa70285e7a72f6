# After the first late answers, the lanes of many nodes still had unused credit with one replica.
# The flood took it, and the queue there grew beyond what an update could pass in time.
# proof: engine/node/coordinator/admission/credit.c
# - max_u64(useful, LANE_FIRST /
# + max_u64(16 * useful, LANE_FIRST /
name: late_answer_voids_unused_credit
duration: 6s
cluster: {nodes: 18, work_cost: {entry: 3ms}}
clients: [{count: 8, node: any, keys: 5000, mix: {get: 1, incr: 1}, rate: 2360, start: 3s}]
expect:
  availability: measured
  figures: [{figure: writes_in_doubt, at_most: 35}] # 1 % of the writes
