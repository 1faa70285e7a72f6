# A node stops during a flood. It closed the connections that waited for credit without a reply, so
# their writes were in doubt.
# proof: engine/node/client/session_driver.c
# - reason == CLOSE_STOPPING) {
# + reason == CLOSE_STOPPING && false) {
name: stop_refuses_commands_that_wait
duration: 4s
cluster: {nodes: 3, partitions: 16, store: {log_allocate: false}}
disk: {bandwidth: 200KiB}
clients:
  - {count: 6, rate: 600, start: 1s, keys: 100000, value_size: 1000, values: random, mix: {set: 1}}
faults: [{at: 2500ms, kind: stop, nodes: n1}]
expect:
  availability: measured
  figures: [{figure: writes_in_doubt, at_most: 5}]
