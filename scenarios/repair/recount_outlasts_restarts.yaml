# A new keyspace with another n makes each node recount all partitions, which takes seconds on these
# disks. One node loses its power three times meanwhile. A scrub then checks its trees.
name: recount_outlasts_restarts
proves: a recount goes on where a restart has interrupted it, and leaves right trees
duration: 40s
converge_within: 5m
cluster:
  nodes: 3
  partitions: 64
  anti_entropy_interval: 3s
  scrub_interval: 20s
  keyspace: {dw: 0}
  store: {memtable: 64KiB, log_segment: 64KiB, cache: 32KiB, block: 256, sync_interval: 100ms}
disk: {read_latency: {low: 40ms}}
clients:
  - {name: plain, count: 8, preload: true, keys: 600, value_size: 200, values: random}
  - {name: others, count: 8, preload: true, key_prefix: "other:", keys: 600, value_size: 100..1KiB}
faults:
  - at: 10s
    kind: keyspaces
    cluster: {keyspaces: [{name: other, prefix: "other:", n: 2, r: 1, w: 2, dw: 0}]}
  - {at: 13s, for: 100ms, kind: crash, how: power, nodes: n2}
  - {at: 17s, for: 100ms, kind: crash, how: power, nodes: n2}
  - {at: 21s, for: 100ms, kind: crash, how: power, nodes: n2}
expect:
  sample_every: 0
  marks: [recount_resumed]
