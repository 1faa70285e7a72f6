# SCAN and KEYS passed admission. A flood of them made every page miss its timeout, and the cluster
# was still behind when the flood had ended.
# proof: engine/node/listing/listing.c
# - admission_ask(node, request, node->self, LANE_WALK, request->number);
# + (void)0;
name: walks_take_no_credit
duration: 15s
converge_within: 600s
cluster: {nodes: 3, step_cost: 20us, work_cost: {entry: 2ms, socket: 20us}}
clients:
  - &load {name: flood, count: 6, start: 2s, stop: 10s, rate: 26, keys: 50, stored: true,
           value_size: 1000, mix: {scan: 1}}
  - {<<: *load, name: after, start: 12s, stop: 15s, rate: 2.6, stored: false}
expect:
  availability: measured
  objectives: [{clients: after, at_least: 100%}]
  figures: [{figure: answered_permille, clients: flood, at_least: 234}] # 70 % of what it can take
