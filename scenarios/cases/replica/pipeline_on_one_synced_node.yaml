# The reply to one command starts the next, which changes nothing and so is durable at once. It
# must be answered although no disk event follows.
# proof: engine/node/replica/replica_wait.c
# - dequeue(node, &replica->written, store_written(node->store), item) ||
name: pipeline_on_one_synced_node
seed_offset: 88
duration: 6s
cluster:
  partitions: 64
  nodes: 1
  request_timeout: 300ms
  keyspace: {dw: 0}
  store: {sync: always}
clients:
  - {count: 2, start: 500ms, rate: 20, keys: 2, timeout: 4s, pipelined: true, mix: {set: 1, persist: 1}}
expect: {marks: [update_changes_nothing]}
