# Whoever waits until a key is in the log waits for as long as somebody writes it.
#
# Written directly, not by shrink. Each write comes before the last one is in the log, which takes
# 10 ms. The read may wait for two of them, and not for the third.
# proof: engine/node/replica/replica_wait.c
# - if (replica->is_waking) replica->awaited[leaf] = replica->last_sequence;
name: read_starved_by_writes
duration: 1s
cluster: {nodes: 1, keyspace: {n: 1, dw: 0}}
network: {link: {latency: {low: 300us}}}
disk: {read_latency: {low: 100us}, write_latency: {low: 10ms}, sync_latency: {low: 1ms}}
clients: [{name: writer, count: 2}, {name: reader}]
operations:
  - {at: 500ms, client: writer1, set: k0}
  - {at: 503ms, client: reader1, get: k0}
  - {at: 505ms, client: writer2, set: k0}
  - {at: 515ms, client: writer1, set: k0}
expect: {figures: [{figure: read_microseconds_p99, at_most: 23000}]}
reaches:
  - {figure: writes, at_least: 3}
  - {figure: reads, at_least: 1}
