# A busy host gave its clients only as much time as its peers. That was too little to read a flood,
# so commands timed out in the sockets while all lanes looked healthy.
# proof: sim/client_line.c
# - LINE_TIMES = 4
# + LINE_TIMES = 1
name: peers_crowd_out_the_sockets
duration: 16s
cluster: {nodes: 6, step_cost: 1ms}
clients: # The cluster can take 520 a second.
  - &load {name: rising, count: 12, rate: 1560, start: 2s, stop: 5s, timeout: 4s, keys: 5000,
           mix: {incr: 1}}
  - {<<: *load, name: flood, count: 24, start: 5s, stop: 11s}
  - {<<: *load, name: after, count: 6, rate: 156, start: 13s, stop: 16s}
expect:
  objectives: [{clients: flood, at_least: 23%}, {clients: after, at_least: 100%}]
  figures: [{figure: writes_in_doubt, clients: flood, at_most: 94}] # 1 % of the flood
