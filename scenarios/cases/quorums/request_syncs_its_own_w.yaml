# A request that names a greater W than its keyspace has that many copies synced.
#
# proof: engine/node/core/quorum.c
# - raise_to(&plan->dw, plan->w);
# + raise_to(&plan->dw, plan->keyspace->config.dw);
name: request_syncs_its_own_w
duration: 2s
cluster:
  nodes: 3
  partitions: 4
  keyspace: {r: 1, w: 1}
  node_settings: [{nodes: n3, disk: {sync_latency: 50ms}}]
disk: {unsynced: lost}
clients: [{count: 4, rate: 50, start: 500ms, stop: 1500ms, mix: {put: 1}, request: {w: 3}}]
faults:
  - {at: 1400ms, for: 200ms, kind: crash, how: power, nodes: all}
expect:
  durability: checked
  figures: [{figure: writes_lost, at_most: 0}]
