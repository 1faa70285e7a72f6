# Prepares come at once and accepts late, so an owner often holds a value that is not chosen. Then
# it is cut off, and the others go on without that value.
name: late_accepts
proves: what a failed comparison or a read has seen is never taken back
duration: 10s
cluster:
  partitions: 64
  nodes: 3
  keyspace: {linearizable: true}
  request_timeout: 150ms
  gossip_interval: 30ms
  suspect_after: 100ms
  dead_after: 200ms
  reconnect_after: 10ms
  read_repair: false
  anti_entropy_interval: 5s
network:
  link:
    messages: [{kinds: write, latency: {kind: pareto, low: 30ms, high: 3s, shape_hundredths: 60}}]
clients:
  - {count: 6, failover: false, think_time: 10ms..60ms, keys: 3, value_size: 16,
     mix: {get: 6, setnx: 2, cas: 2, delifeq: 1}}
faults:
  - {at: 500ms, for: 9s, kind: random, every: 500ms, lasting: 300ms, kinds: [crash, partition]}
expect:
  linearizability: checked
  marks: [proposal_in_doubt]
