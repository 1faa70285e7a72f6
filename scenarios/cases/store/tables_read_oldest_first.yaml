# Older tables of level 0 hide younger ones.
#
# Made by dunlin-sim shrink from scenarios/healthy_cluster.yaml, seed 1. It failed by a check of the
# engine: check failed: number == 0 ? before->run >= file->run : !table_file_reaches(before,
# table_file_smallest(file)) (engine/store/live/version.c:155)
# proof: engine/store/live/version.c
# - return left->run > right->run;
# + return left->run < right->run;
name: tables_read_oldest_first
duration: 20ms
converge_within: 30s
cluster: {nodes: 1, store: {memtable: 512}, keyspace: {dw: 0}}
clients:
  - {name: causal, count: 1, key_prefix: "causal:"}
operations:
  - {at: 10ms, client: causal1, delete: "causal:0"}
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
