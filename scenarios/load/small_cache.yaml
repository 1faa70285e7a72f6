# Proves that readers are all answered when the cache holds less than one value: each block that is
# read for a request takes it one step further, whatever other requests read.
name: small_cache
proves: with a cache smaller than one value, all readers are answered
duration: 8s
converge_within: 60s
cluster:
  nodes: 1
  keyspace: {n: 1, r: 1, w: 1}
  store: {cache: 4KiB, memtable: 128KiB, table: 128KiB}
disk:
  read_latency: {kind: uniform, low: 2ms, high: 10ms}
  queue_depth: 1000 # the bound below is about the cache, and counts on no wait at the disk
clients:
  - {name: writer, count: 8, rate: 200, start: 500ms, stop: 4s, keys: 500, distribution: sequential, mix: {set: 1}, value_size: 20KiB..60KiB}
  - {name: reader, count: 120, think_time: {low: 1ms}, start: 6s, keys: 500, mix: {get: 1}}
expect:
  availability: checked # also while a disk is saturated
  figures:
    - {figure: availability_permille, clients: reader, at_least: 1000}
    # 120 readers in two seconds: 40 ms for a value, as long as seven blocks take one after the
    # other. A value may lie beneath several tables that were not merged yet, and each of them is
    # asked. Readers that hinder one another get 3,000 answers.
    - {figure: reads, clients: reader, at_least: 6000}
