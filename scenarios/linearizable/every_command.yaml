# Every command on a few hot keys, through all nodes, while nodes die, pause and are cut off.
name: every_command
proves: all commands on a linearizable key have one order, under crashes, pauses and partitions
duration: 12s
cluster:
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
    think_time: 1ms..30ms
    keys: 3
    value_size: 16
    mix: {get: 4, read: 1, pttl: 1, set: 1, reset: 2, remove: 2, incr: 4, decr: 1, setnx: 2, setxx: 1,
          getset: 1, getdel: 1, cas: 3, delifeq: 1, watch: 3, keepttl: 1, persist: 1}
  - {count: 2, node: any, think_time: 20ms..100ms, keys: 3, value_size: 16, ttl: 5ms..200ms,
     expire_if: any, mix: {set: 1, setnx: 2, expire: 2, multi: 1, getex: 1, getpersist: 1, cas: 1}}
faults:
  - {at: 1s, for: 10s, kind: random, every: 600ms, lasting: 400ms, kinds: [partition, crash, pause, cut]}
expect:
  linearizability: checked
  ballots: checked
  marks: [proposal_shared, read_not_calm]
