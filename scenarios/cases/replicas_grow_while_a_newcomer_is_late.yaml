# n2 and n4 join a single node, so each partition gets a second replica, and n4 comes late. No
# partition may finish its move before all can: nodes have one number of replicas for all
# partitions.
name: replicas_grow_while_a_newcomer_is_late
duration: 4730ms
converge_within: 33m
cluster:
  nodes: 4
  founders: 1
  keyspace: {n: 2, r: 2, w: 2, sloppy: false}
  partitions: 2
  store: {log_segment: 64KiB, compression: none, memtable: 128, cache: 128, block: 128}
  request_timeout: 250ms
disk:
  after_sync_error: shows
  write_latency: {low: 94208us}
  read_latency: {low: 1520us}
  sync_latency: {low: 17400us}
faults:
  - {at: 100ms, kind: restore, nodes: n4, for: 4700ms}
  - {at: 10ms, kind: join, nodes: n2}
  - {at: 10ms, kind: join, nodes: n4}
expect: {activity: off, check_each_step: true}
network: {link: {latency: {low: 300us}}}
