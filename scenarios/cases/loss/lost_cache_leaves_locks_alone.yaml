# Disks are replaced in turn beside a keyspace with one replica. Its loss must not keep the replicas
# of the locks from refilling each other.
# proof: engine/node/replica/loss/incomplete_codec.c
# - incomplete_list(incomplete, 1U << i,
# + incomplete_list(incomplete, ~0U,
name: lost_cache_leaves_locks_alone
duration: 3s
cluster:
  nodes: 3
  partitions: 8
  keyspace: {linearizable: true}
  keyspaces: [{name: cache, prefix: "cache:", n: 1, r: 1, w: 1, dw: 0}]
  request_timeout: 200ms
  gossip_interval: 100ms
  suspect_after: 200ms
  dead_after: 200ms
clients:
  - {name: cacher, count: 1, stop: 900ms, rate: 20, key_prefix: "cache:", keys: 8, mix: {set: 1}}
  - {name: locker, count: 1, nodes: n3, start: 2s, rate: 40, keys: 20, mix: {set: 1, get: 1}}
faults:
  - {at: 1s, for: 50ms, kind: disk_wipe, nodes: n1}
  - {at: 1051ms, kind: await_health}
  - {at: 1052ms, for: 50ms, kind: disk_wipe, nodes: n2}
expect:
  figures: [{figure: reads_failed, at_most: 0}, {figure: writes_refused, at_most: 0}]
