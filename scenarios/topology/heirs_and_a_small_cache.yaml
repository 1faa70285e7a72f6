# The others keep many large writes for n2, which is lost. Their heirs are to get all of them before
# partitions change hands. With a cache of a few blocks, each look at the store has to wait.
name: heirs_and_a_small_cache
proves: writes that are kept for a lost member reach its heirs, however small the cache is
duration: 6s
converge_within: 60s
cluster:
  nodes: 6
  partitions: 16
  keyspace: {n: 5, r: 1, w: 4}
  store: {memtable: 16KiB, cache: 16KiB, block: 512}
clients:
  - {count: 4, node: any, rate: 100, keys: 60, value_size: 1KiB..4KiB, mix: {set: 1, put: 1}}
faults:
  - {at: 1s, for: 5s, kind: crash, nodes: n2}
  - {at: 4s, kind: lose, nodes: n2}
