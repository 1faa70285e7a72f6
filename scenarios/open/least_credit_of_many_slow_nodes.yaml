# Each node may always have a few reads under way at each of 17 others. On very slow processors that
# alone makes a queue which an update cannot pass often enough within its timeout.
# fails by: figures
name: least_credit_of_many_slow_nodes
duration: 9s
cluster: {nodes: 18, work_cost: {entry: 3ms}}
clients: # The cluster can take 787 a second.
  - {name: flood, count: 8, node: any, keys: 5000, mix: {get: 1, incr: 1}, rate: 2360, start: 3s}
expect:
  availability: measured
  figures: [{figure: writes_in_doubt, at_most: 70}] # 1 % of the writes
