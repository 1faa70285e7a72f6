# All nodes lose their power, and two start again with a torn last record. They are a majority, so
# locks must work.
# proof: engine/node/replica/loss/loss_votes.c
# - (is_up || !node->takes_clients)
# + (is_up || node != NULL)
name: torn_logs_wait_for_no_dead_replica
duration: 4s
cluster:
  nodes: 3
  partitions: 8
  keyspaces: [{name: locks, prefix: "lock:", linearizable: true}]
  request_timeout: 200ms
  gossip_interval: 100ms
  suspect_after: 200ms
  keyspace: {dw: 0}
  dead_after: 200ms
clients:
  - {name: data, count: 2, rate: 200, stop: 890ms, keys: 100, mix: {set: 1}}
  - {name: locker, count: 1, nodes: n1, key_prefix: "lock:", start: 2500ms, stop: 3500ms, rate: 20, keys: 20, mix: {setnx: 1}}
faults:
  - {at: 900ms, for: 100ms, kind: crash, how: power, nodes: n1 n2}
  - {at: 900ms, for: 3s, kind: crash, how: power, nodes: n3}
expect: {marks: [log_end_doubted]}
