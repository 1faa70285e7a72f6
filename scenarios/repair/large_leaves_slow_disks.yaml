# A scale model of a large node, where reading one set of Merkle leaves takes minutes. The values
# lie beside their keys, so no summary helps. n2 misses some writes, and gets no hints.
name: large_leaves_slow_disks
proves: a session that advances does not time out, however long its peer reads
duration: 20s
converge_within: 20m
cluster:
  nodes: 2
  partitions: 1
  read_repair: false
  scrub_interval: 0
  keyspace: {n: 2, r: 1, w: 1, sloppy: false}
  request_timeout: 5s
  gossip_interval: 1s
  store: {memtable: 256KiB, log_segment: 256KiB, cache: 64KiB, block: 256}
  limits: {hints: 0}
disk: {read_latency: {low: 800ms}}
clients:
  - {name: loader, count: 16, preload: true, keys: 2000, value_size: 200, values: random}
  - {name: writer, count: 8, nodes: n1, start: 12s, stop: 16s, rate: 10, gaps: even,
     key_prefix: late, keys: 1000, mix: {set: 1}}
faults:
  - {at: 10s, for: 9s, kind: partition, groups: [n2, rest]}
expect:
  sample_every: 0
  marks: [session_progress_told]
  figures:
    - {figure: tree_keys_synced, at_least: 20}
