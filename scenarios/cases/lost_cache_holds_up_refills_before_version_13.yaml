# Version 12 does not name the keyspace of a loss. If three disks are replaced in turn while the
# loss of a cache is reported, no lock can be refilled, and the report outlasts the upgrade.
# proof: harness/run/watch/run_loss_causes.c
# - if (is_real && !tells_keyspaces)
# + if (is_real && tells_keyspaces)
name: lost_cache_holds_up_refills_before_version_13
edition: 2
duration: 3s
cluster:
  nodes: 3
  partitions: 8
  keyspace: {linearizable: true}
  keyspaces: [{name: cache, prefix: "cache:", n: 1, r: 1, w: 1}]
  node_settings: [{nodes: all, old_program: true, old_version: 12}]
  request_timeout: 200ms
  gossip_interval: 100ms
  suspect_after: 200ms
  dead_after: 200ms
clients:
  - {name: cacher, count: 1, stop: 400ms, rate: 40, key_prefix: "cache:", keys: 8, mix: {set: 1}}
  - {name: locker, count: 1, stop: 400ms, rate: 40, keys: 20, mix: {set: 1}}
faults:
  - {at: 500ms, for: 50ms, kind: upgrade, nodes: all}
  - {at: 1s, for: 50ms, kind: disk_wipe, nodes: n1}
  - {at: 1400ms, for: 50ms, kind: disk_wipe, nodes: n2}
  - {at: 1800ms, for: 50ms, kind: disk_wipe, nodes: n3}
  - {at: 2200ms, kind: raise_version}
