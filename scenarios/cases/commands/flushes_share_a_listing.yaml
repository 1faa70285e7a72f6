# Flushes that ran side by side each listed and deleted every key. Many of them left the processors
# no time for writes, and became more and more.
# proof: engine/node/listing/key_flush.c
# - return a->asked.databases == b->asked.databases &&
# + return a == b && a->asked.databases == b->asked.databases &&
name: flushes_share_a_listing
duration: 5s
cluster: {nodes: 3, work_cost: {entry: 50us}}
clients:
  - {count: 8, node: any, keys: 500, mix: {flush: 1, set: 20}, rate: 1550, start: 2s}
expect:
  availability: measured
  figures: [{figure: requests_unanswered, at_most: 0}]
  marks: [flushes_share_listing]
