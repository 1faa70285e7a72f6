# A node that stops has freed its links, and waits for its disk. Its clock jumps, and it must not
# ask the other nodes for their time.
# proof: engine/node/peers/lone_clock.c
# - && !node->close_began
# +
name: clock_jumps_during_the_close
duration: 9s
cluster: {nodes: 3, partitions: 8}
clients: [{rate: 20, mix: {set: 1}}]
faults:
  - {at: 2s, for: 5s, kind: disk, nodes: n1, disk: {sync_latency: {low: 400ms}}}
  - {at: 3s, for: 5s, kind: stop, nodes: n1}
  - {at: 3s..6s, kind: clock_step, nodes: n1, by: 60s}
reaches:
  - {figure: restarts, at_least: 1}
