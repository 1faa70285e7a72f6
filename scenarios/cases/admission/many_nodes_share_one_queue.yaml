# Seventeen nodes each kept as much credit with a busy replica as two would. Together they held a
# queue that an update could not pass often enough within its timeout.
# proof: engine/node/coordinator/admission/credit.c
# - max_u32(thirds,
# + max_u32(thirds / 100,
name: many_nodes_share_one_queue
duration: 11s
cluster: {nodes: 18, work_cost: {entry: 3ms}}
clients: # The cluster can take 787 a second.
  - &load {name: rising, count: 8, node: any, keys: 5000, mix: {get: 1, incr: 1}, rate: 2360,
           start: 3s, stop: 5s}
  - {<<: *load, name: flood, start: 5s, stop: 11s}
expect:
  availability: measured
  figures:
    - {figure: writes_in_doubt, clients: flood, at_most: 70} # 1 % of its writes
    - {figure: answered_permille, clients: flood, at_least: 234} # 70 % of what it can take
