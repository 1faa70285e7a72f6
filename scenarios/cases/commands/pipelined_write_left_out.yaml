# The last of the pipelined writes that share a round is answered, but not sent.
# proof: engine/node/client/session/write_chain.c
# - for (uint32_t i = 1; i < sharers->count; i++) {
# + for (uint32_t i = 2; i < sharers->count; i++) {
# scenario: linearizable/pipelines by linearizability regular_reads
name: pipelined_write_left_out
proves: "pipelined writes that share a round take effect once, and each gets its own reply"
duration: 8s
cluster:
  partitions: 64
  nodes: 4
  keyspace: {linearizable: true}
  request_timeout: 500ms
  gossip_interval: 100ms
  suspect_after: 400ms
  dead_after: 500ms
  anti_entropy_interval: 500ms
clients:
  - count: 6
    node: any
    think_time: {low: 1ms..30ms}
    keys: 3
    pipelined: true
    value_size: 16
    mix:
      get: 4
      read: 1
      pttl: 1
      set: 1
      reset: 2
      remove: 2
      incr: 4
      decr: 1
      setnx: 2
      setxx: 1
      getset: 1
      getdel: 1
      cas: 3
      delifeq: 1
      watch: 3
      keepttl: 1
      persist: 1
  - count: 2
    node: any
    think_time: {low: 20ms..100ms}
    keys: 3
    value_size: 16
    ttl: 5ms..200ms
    pipelined: true
    expire_if: any
    mix: {set: 1, setnx: 2, expire: 2, multi: 1, getex: 1, getpersist: 1, cas: 1}
faults:
  - at: 1s
    for: 6s
    kind: random
    every: 600ms
    lasting: 400ms
    kinds: [partition, crash, pause, cut]
expect: {linearizability: checked, ballots: checked, marks: [pipelined_writes_merged]}
reaches:
  - {figure: writes, at_least: 52}
  - {figure: reads, at_least: 25}
