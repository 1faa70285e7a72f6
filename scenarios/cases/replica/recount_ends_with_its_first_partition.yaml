# After a restart, several partitions are counted anew. The end of the first must not end them all.
# proof: engine/node/replica/recount.c
# - recount->left--;
# + recount->left = 0;
name: recount_ends_with_its_first_partition
duration: 10400us
converge_within: 100s
cluster: {nodes: 3, founders: 2, keyspace: {n: 2, dw: 0}}
faults:
  - {at: 10ms, kind: join, nodes: n3}
expect: {activity: off, marks: [write_forwarded, write_awaits_clock_bound, streamed_not_synced]}
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
network: {link: {latency: {low: 300us}}}
