# Made by dunlin-sim shrink from scenarios/topology/rolling_restart.yaml, seed 1. It failed by
# graceful_stop: n2 was asked to stop at 0.010000 s and still runs 7.001 s later
# proof: tests/planted/stop_takes_a_minute.patch
name: stop_takes_a_minute
duration: 11ms
cluster: {nodes: 3, keyspace: {dw: 0}}
clients:
  - {name: loyal, count: 1, key_prefix: "loyal:"}
operations:
  - {at: 10ms, client: loyal1, get: "loyal:9"}
faults:
  - {at: 10ms, kind: stop, nodes: n2}
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
reaches:
  - {figure: reads, at_least: 1}
