# Two stand-ins meet before the intact node tells them of their volumes. They never vote, so locks
# must work again when the volumes return.
# proof: engine/node/replica/loss/incomplete.c
# - the new record. */ renew_record(incomplete);
# + the new record. */
name: stand_ins_meet_each_other_first
seed_offset: 9
duration: 4s
cluster:
  nodes: 3
  partitions: 8
  keyspace: {linearizable: true}
  request_timeout: 200ms
  gossip_interval: 100ms
  suspect_after: 200ms
  dead_after: 200ms
clients: [{count: 1, nodes: n3, start: 2500ms, rate: 20, keys: 8, mix: {set: 1, get: 1}}]
faults:
  - {at: 900ms, for: 600ms, kind: stop, nodes: n3}
  - {at: 1s, for: 1s, kind: disk_absent, nodes: n1 n2}
expect:
  figures: [{figure: reads_failed, at_most: 0}, {figure: writes_refused, at_most: 0}]
