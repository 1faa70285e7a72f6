# The row cache goes on showing an entry that the store has replaced or removed.
# proof: engine/store/cache/row_cache.c
# - if (!row_index_find(&rows->index, key.hash, &address))
# + if (!row_index_find(&rows->index, key.hash, &address) || is_current(rows, address))
# scenario: reference disks/wrong_trees by check
name: row_cache_keeps_removed_key
duration: 4ms
converge_within: 60s
cluster: {nodes: 2}
clients:
  - {name: client, count: 2, in_flight: 409}
operations:
  - {at: 1ms, client: client1, set: k7}
  - {at: 3ms, client: client2, set: k7}
disk: {write_latency: {low: 50us}, sync_latency: {low: 1ms}, read_latency: {low: 100us}}
network: {link: {latency: {low: 300us}}}
