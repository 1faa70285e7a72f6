# Small writes are forwarded in one burst, and each adds a sibling to a large object. Their replica
# must spread them over several steps, because each writes the whole object again.
# proof: engine/node/replica/replica_wait.c
# - if (!step_was_long ||
# + if (true || !step_was_long ||
name: one_step_rewrites_large_objects
duration: 2s
cluster: {nodes: 2, partitions: 1, keyspace: {n: 1, r: 1, w: 1, dw: 0}}
clients:
  - {name: large, count: 1, nodes: n1, think_time: {low: 10ms}, stop: 500ms, keys: 32,
     distribution: sequential, value_size: 200KiB, context: none, mix: {put: 1}}
  - {name: small, count: 1, nodes: n1, rate: 2000, start: 1s, stop: 1020ms,
     keys: 32, distribution: sequential, value_size: 16, context: none, mix: {put: 1}}
faults: [{at: 1s, for: 30ms, kind: pause, nodes: n1}]
expect: {longest_step: 5ms}
