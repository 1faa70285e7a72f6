# A node whose store has failed answers its requests before it halts, so their sessions go on with
# the commands behind them. Admission then asked whether a peer is usable, and broke a check that
# holds only after a graceful close.
# proof: engine/node/stopping.c
# - node->has_failed = true;
# + node->has_failed = false;
name: store_fails_behind_a_pipeline
duration: 3s
cluster:
  nodes: 3
  keyspace: {linearizable: true}
  restart_after_halt: 300ms
  store: {memtable: 1KiB, cache: 0}
  limits: {row_cache: 0, pipeline: 1}
clients:
  - {count: 40, nodes: n1, keys: 200, stored: true, pipelined: true, think_time: 1ms..10ms,
     mix: {set: 1}}
network: {link: {latency: 50ms}}
faults:
  - {at: 500ms, for: 300ms, kind: disk, nodes: n1, disk: {refusal: 1/1}}
expect: {marks: [node_gives_up]}
