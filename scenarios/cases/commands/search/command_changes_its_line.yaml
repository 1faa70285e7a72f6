# A waiting command changes between the lines of several lanes. If it went to the back each time, it
# would wait so long that it is refused.
# proof: engine/node/client/session/admission_queue.c
# - is_for_credit ? first_after(
# + false ? first_after(
name: command_changes_its_line
duration: 8s
cluster: {nodes: 3, partitions: 8, request_timeout: 2s, keyspace: {n: 3, linearizable: false, dw: 0}}
clients:
  - {count: 3, nodes: n1, rate: 200, keys: 1000, timeout: 20s, mix: {set: 1, get: 1, incr: 1}}
faults: [{at: 2s, for: 5s, kind: link, from: n1, to: n2 n3, link: {latency: 150ms}}]
expect: {figures: [{figure: writes_refused, at_most: 0}]}
