# Two disks are put back unnoticed while their clocks are late and the intact member is down. Writes
# below the true write floor may be lost (docs/internals/tombstones.md). Nothing else may go wrong.
name: old_disks_with_late_clocks
proves: an unnoticed old disk with a late clock costs only the writes below the true write floor
duration: 10s
cluster:
  nodes: 3
  keyspace: {n: 3, r: 2, w: 2, sloppy: false, strict: true, atomicity: best_effort}
  partitions: 2
  request_timeout: 200ms
  gossip_interval: 100ms
  suspect_after: 400ms
  anti_entropy_interval: 200ms
  store: {sync: always}
clients:
  - {name: a, count: 2, rate: 4, keys: 12, mix: {read: 3, put: 3, delete: 1}}
  - {name: b, count: 2, rate: 4, key_prefix: p, keys: 12, mix: {get: 3, set: 3, remove: 1}}
  - {name: c, count: 2, rate: 4, key_prefix: c, keys: 12, ttl: 1s..9s, mix: {get: 2, incr: 3, expire: 1, remove: 1}}
faults:
  - {at: 1s, kind: disk_snapshot, nodes: n2 n3, for: 100ms}
  - {at: 5900ms, for: 2500ms, kind: stop, nodes: n1}
  - {at: 6s, for: 200ms, kind: disk_rollback, nodes: n2 n3}
  - {at: 6s, kind: clock_step, nodes: n2 n3, by: -4s}
expect: {sample_every: 10ms}
