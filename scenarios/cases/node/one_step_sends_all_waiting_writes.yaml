# Many large writes wait for one slow write of the log. Several steps must share their sending.
# proof: engine/node/node_switch.c
# - BYTES_PER_CALL_MAX = 256 << 10
# + BYTES_PER_CALL_MAX = 1 << 30
name: one_step_sends_all_waiting_writes
duration: 2s
cluster: {partitions: 64, nodes: 3, keyspace: {dw: 0}}
disk: {write_latency: 20ms}
clients:
  - {count: 8, nodes: n1, rate: 2000, start: 1s, stop: 1100ms, keys: 10000, value_size: 100KiB,
     context: none, mix: {put: 1}}
expect: {longest_step: 5ms}
