# Chapter 8 of the tour. The store is tiny, so that a few hundred writes flush and compact it.
name: tour_storage
proves: a key is still found after it has gone from the memtable into an SSTable
duration: 7s
cluster:
  nodes: 1
  partitions: 4
  keyspace: {n: 1, r: 1, w: 1}
  store: {memtable: 16KiB, block: 1KiB, table: 48KiB, cache: 96KiB, filter_bits_per_key: 10}
  limits: {row_cache: 0, inline_value: 2KiB} # reads go to the SSTables, which hold the values
clients:
  - {name: shop, keys: 1, key_prefix: cart}
  - {name: filler, start: 2500ms, stop: 5500ms, rate: 192, gaps: even, keys: 1000,
     distribution: fresh, mix: {set: 1}, value_size: 500, values: random}
operations:
  - {at: 1s, client: shop1, set: cart0}
  - {at: 2400ms, client: shop1, get: cart0}
  - {at: 6013ms, client: shop1, get: cart0}
expect:
  figures: [{figure: compactions, at_least: 1}]
