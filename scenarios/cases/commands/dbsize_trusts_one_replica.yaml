# DBSIZE takes the counts of the first replica, although the others differ. n1 misses some writes,
# and nothing repairs them before the keys are counted.
# proof: engine/node/listing/census_merge.c
# - else if (!bytes_equal(all->trees[i], item->trees[i]))
# + else if (item->trees[i].size == 0)
# scenario: itself by regular_reads
name: dbsize_trusts_one_replica
duration: 3s
expect: {convergence: off, repair: off}
cluster:
  nodes: 3
  partitions: 8
  keyspace: {n: 3, r: 2, w: 2, sloppy: false}
  read_repair: false
  handoff_interval: 0
  anti_entropy_interval: 0
clients:
  - {name: writer, nodes: n2, rate: 40, start: 700ms, stop: 1s, keys: 100, mix: {set: 1}}
  - {name: counter, nodes: n1, rate: 10, start: 2s, keys: 1, mix: {keys: 1}}
faults:
  - {at: 500ms, for: 700ms, kind: crash, nodes: n1}
