# A write behind another command on its key is held back, and takes its credit only later. So a
# whole line of them passed a full lane at once, and nothing was served until the flood had ended.
# proof: engine/node/client/session_requests.c
# - return footprint->writes && !node_admits_all(session->node) &&
# + return false &&
name: held_writes_pass_without_credit
duration: 10s
converge_within: 600s
cluster: {nodes: 3}
disk: {bandwidth: 200KiB}
clients:
  - {count: 6, start: 2s, rate: 570, keys: 1000000, value_size: 1000, values: random,
     pipelined: true, mix: {set: 1}}
expect:
  availability: measured
  figures: [{figure: writes_in_doubt, at_most: 0}]
