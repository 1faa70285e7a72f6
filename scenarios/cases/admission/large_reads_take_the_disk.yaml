# The first answer of a read told that its value is large, and the read gave all its credit back.
# So only the quickest replica showed its queue, and the disks of the others had no time for writes.
# proof: engine/node/coordinator/request_reply.c
# - if (request->kind != REQUEST_GET || request->phase != REQUEST_COLLECTING) {
# + if (true) {
name: large_reads_take_the_disk
duration: 8s
cluster: {nodes: 3, store: {cache: 4MiB}, keyspaces: [{name: quiet, prefix: "q:"}]}
disk: {bandwidth: 10MiB}
clients: # The cluster can take 65 of these reads a second.
  - {name: flood, count: 12, rate: 130, stored: true, keys: 500, value_size: 200000, values: random,
     mix: {get: 1}}
  - {name: quiet, count: 3, rate: 20, key_prefix: "q:", mix: {set: 1}}
expect:
  objectives: [{clients: quiet, at_least: 100%}, {clients: flood, at_least: 35%}]
