# Each key is a hash, whose replicas also get it by repair, and lose it to its deadline.
name: hashes
proves: a hash stays a hash, with one order of its commands, under crashes and partitions
duration: 6s
spelling: hashes
cluster:
  scripts: true
  nodes: 4
  keyspace: {linearizable: true}
  request_timeout: 500ms
  gossip_interval: 100ms
  suspect_after: 400ms
  dead_after: 500ms
  anti_entropy_interval: 500ms
clients:
  - count: 5
    node: any
    think_time: 1ms..30ms
    keys: 4
    value_size: 16..100
    mix: {get: 4, read: 1, reset: 2, remove: 1, incr: 4, setnx: 2, keepttl: 1, cas: 2, watch: 2}
  - {count: 1, node: any, think_time: 20ms..100ms, keys: 4, ttl: 5ms..200ms, mix: {expire: 1, multi: 1}}
faults:
  - {at: 1s, for: 4s, kind: random, every: 600ms, lasting: 400ms, kinds: [partition, crash, pause]}
expect:
  linearizability: checked
  marks: [collection_minted, proposal_shared, read_not_calm]
