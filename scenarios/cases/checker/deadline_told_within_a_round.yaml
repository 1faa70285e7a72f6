# A PTTL shares its round with a SET NX that has a deadline, and with a GETDEL behind it. It tells a
# deadline that no store ever holds, which the checker must accept.
# proof: harness/judge/history_updates.c
# - if (history->keys[read->key].has_ballots && (may_tell_of_round
# + if (false && (may_tell_of_round
name: deadline_told_within_a_round
seed_offset: 1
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
    think_time: 1ms..30ms
    keys: 3
    pipelined: true
    value_size: 16
    mix: {get: 4, read: 1, pttl: 1, set: 1, reset: 2, remove: 2, incr: 4, decr: 1, setnx: 2, setxx: 1,
          getset: 1, getdel: 1, cas: 3, delifeq: 1, watch: 3, keepttl: 1, persist: 1}
  - {count: 2, node: any, think_time: 20ms..100ms, keys: 3, value_size: 16, ttl: 5ms..200ms,
     pipelined: true,
     expire_if: any, mix: {set: 1, setnx: 2, expire: 2, multi: 1, getex: 1, getpersist: 1, cas: 1}}
faults:
  - {at: 1s, for: 6s, kind: random, every: 600ms, lasting: 400ms, kinds: [partition, crash, pause, cut]}
expect: {marks: [pipelined_read_shares]}
