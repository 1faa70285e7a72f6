# Two waves of keys expire: the first lies in tables, the second in the memtable. The disk is as
# fast as a page cache, so only its budget stops the removal. Requests must not wait behind it.
name: expiry_leaves_room
proves: while a wave of expired keys is removed, steps stay short and requests fast
duration: 8s
cluster:
  nodes: 1
  partitions: 8
  keyspace: {n: 1, r: 1, w: 1, dw: 0}
  gossip_interval: 100ms
  request_timeout: 200ms
  anti_entropy_interval: 10s
  work_cost: {entry: 10us, kibibyte: 2us}
  store: {memtable: 1MiB, cache: 64KiB}
disk: {read_latency: {low: 1us}, write_latency: {low: 1us}}
clients:
  - {name: stored, preload: true, count: 16, keys: 8000, value_size: 500, ttl: 5s}
  - {name: recent, count: 8, rate: 4000, start: 3s, stop: 3500ms, key_prefix: r, keys: 4000, ttl: 1s, mix: {set: 1}}
  - {name: probe, count: 4, rate: 500, start: 4s, stop: 7s, key_prefix: p, keys: 10, mix: {set: 1}}
expect:
  longest_step: 2ms
  figures:
    - {figure: write_microseconds_p99, clients: probe, at_most: 2000}
    - {figure: expired_removed, at_least: 9000}
