# A process is paused before its first step, and clients connect meanwhile. It must start before it
# hears of them.
# proof: sim/client_line.c
# - delivery_queue_at(inbox, 0)->kind != EVENT_START
# + true
name: client_comes_before_the_start
duration: 2s
converge_within: 10s
cluster: {partitions: 64, nodes: 3, keyspace: {dw: 0}}
clients:
  - {count: 4, node: any, rate: 100}
faults:
  - {at: 500ms, for: 100ms, kind: crash, nodes: n1}
  - {at: 600ms, for: 500ms, kind: pause, nodes: n1}
