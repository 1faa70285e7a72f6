# Proves that nodes whose disks are too slow for what is asked of them refuse what is too much, and
# that no client takes a refusal for the absence of a value. The stores keep nothing in memory, and
# no node lets more than three requests wait for its disk. Some keys have a single copy: nobody else
# can answer for it.
name: few_at_a_time
proves: a read that is refused, because too many wait for the disk, is not taken for an absence
duration: 6s
cluster:
  nodes: 4
  partitions: 64
  keyspace: {n: 3, r: 2, w: 2}
  keyspaces: [{name: single, prefix: "s:", n: 1, r: 1, w: 1}]
  anti_entropy_interval: 2s
  limits: {requests: 3}
  store: {memtable: 8KiB, cache: 0, block: 1KiB, table: 32KiB}
disk: {read_latency: {low: 1ms, high: 20ms}}
clients:
  - {name: client, count: 16, node: any, rate: 500, keys: 300, value_size: 100..300, context: last, mix: {set: 2, put: 2, delete: 1, read: 4}}
  - {name: single, count: 16, node: any, rate: 500, keys: 300, key_prefix: "s:", value_size: 100..300, context: last, mix: {set: 2, put: 2, delete: 1, read: 4}}
expect:
  figures:
    - {figure: availability_permille, at_least: 300, at_most: 990}
