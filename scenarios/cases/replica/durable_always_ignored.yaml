# Under sync: always, writes are acknowledged when they are written.
#
# Made by dunlin-sim shrink from scenarios/crash_restart.yaml, seed 1. It failed by
# lost_concurrency: write #1 to single:0 (acknowledged at 0.173282 s) is gone, and #2, whose
# writer had not seen it, is there alone
# proof: engine/node/replica/replica_wait.c
# - static bool policy_is_always(const struct node *node) { return node->config.store.sync ==
# - STORE_SYNC_ALWAYS;
# + static bool policy_is_always(const struct node *node) { return node->config.store.sync ==
# + STORE_SYNC_ALWAYS && node->replica->last_sequence == 0;
name: durable_always_ignored
duration: 200ms
converge_within: 60s
cluster: {nodes: 2, store: {sync: always}, keyspace: {dw: 0}}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 20ms}
  unsynced: lost
clients:
  - {name: single, count: 1, key_prefix: "single:"}
operations:
  - {at: 170ms, client: single1, node: n2, put: "single:0"}
  - {at: 190ms, client: single1, put: "single:0"}
faults:
  - {at: 180ms, kind: crash, nodes: "n1 n2", for: 10ms, how: power}
reaches:
  - {figure: reads, at_least: 1}
  - {figure: restarts, at_least: 2}
