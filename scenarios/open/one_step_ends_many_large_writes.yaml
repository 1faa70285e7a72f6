# fails by: step_time
# One message brings the acknowledgements of many large writes. The step that takes it stores much
# for each of them, because its work is not bounded in bytes.
name: one_step_ends_many_large_writes
edition: 2
duration: 2s
cluster: {partitions: 64, nodes: 3}
disk: {write_latency: 20ms}
clients:
  - {count: 8, nodes: n1, rate: 2000, start: 1s, stop: 1100ms, keys: 10000, value_size: 100KiB,
     context: none, mix: {put: 1}}
expect: {longest_step: 5ms}
