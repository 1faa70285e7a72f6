# A lookup that waits for a block forgets what others have told it, and has to see them all
# together.
#
# Written directly, not by shrink. Forty readers push each other's blocks out of the cache. The
# slowest must not take twice as long as they need to. It takes a crowd, so the reads are not
# written out.
# proof: engine/store/read/store_read.c
# - query.note = lookup_notes_find(&store->read->lookups, waiter, query.hash);
name: read_blocks_seen_together
duration: 1800ms
cluster: {nodes: 1, keyspace: {n: 1, dw: 0}, store: {cache: 4KiB, memtable: 128KiB, table: 128KiB}}
network: {link: {latency: {low: 300us}}}
disk: {read_latency: {low: 2ms, high: 10ms}}
clients:
  - name: writer
    rate: 100
    start: 100ms
    stop: 1s
    keys: 60
    distribution: sequential
    mix: {set: 1}
    value_size: 40KiB
  - {name: reader, count: 40, think_time: {low: 1ms}, start: 1500ms, keys: 60, mix: {get: 1}}
expect: {figures: [{figure: read_microseconds_p99, at_most: 180000}]}
reaches:
  - {figure: reads, at_least: 100}
  - {figure: flushes, at_least: 1}
