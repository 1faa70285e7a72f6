# Proves that a key which is written all the time can be read from its only owner. A node shows no
# write that its log does not hold yet, and here a new write is always under way before the last one
# has reached the log.
name: hot_key_reads
proves: readers of a key that is written all the time are answered
duration: 6s
converge_within: 30s
cluster: {nodes: 3, keyspace: {n: 1}}
disk: {write_latency: {low: 4ms, high: 5ms}}
clients:
  - {name: writer, count: 30, rate: 2000, start: 1s, keys: 1, mix: {set: 1}}
  - {name: reader, count: 5, rate: 100, start: 1s, keys: 1, mix: {get: 1, read: 1}}
expect:
  figures:
    - {figure: operations, clients: reader, at_least: 300}
    - {figure: reads_failed, at_most: 0}
    - {figure: writes_in_doubt, at_most: 0}
    - {figure: read_microseconds_p99, clients: reader, at_most: 50000}
