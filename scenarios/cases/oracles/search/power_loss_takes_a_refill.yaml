# n3 loses its power before it has synced its refill, so the next lost disk is the second one.
# proof: harness/run/watch/run_loss_causes.c
# - return !loss_is_durable(node);
# + return node == NULL;
name: power_loss_takes_a_refill
duration: 5s
cluster:
  nodes: 3
  partitions: 1
  keyspace: {linearizable: true}
  request_timeout: 200ms
  gossip_interval: 50ms
  anti_entropy_interval: 450ms
  node_settings: [{nodes: n3, disk: {sync_latency: 300ms}}]
disk: {unsynced: lost}
clients: [{count: 1, nodes: n1, rate: 20, stop: 900ms, keys: 8, mix: {set: 1}}]
faults:
  - {at: 2s, for: 50ms, kind: disk_wipe, nodes: n3}
  - {at: 2s, for: 50ms, kind: crash, how: power, nodes: n3,
     when: {mark: partition_in_sync, delay: 200ms}}
  - {at: 2s, for: 50ms, kind: disk_wipe, nodes: n2, when: {mark: partition_in_sync, delay: 200ms}}
expect: {activity: off, marks: [loss_reported]}
