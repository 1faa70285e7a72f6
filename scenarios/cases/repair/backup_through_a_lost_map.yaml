# A founder's disk loses its cluster map after n2 has joined, and it falls back on one in which n2
# has not arrived. A backup through it has n1 alone, and so lacks k1. It must count as damaged.
# proof: engine/node/repair/healing.c
# - may_hide_members(node, &damage)
# + false
# unit test: healing_test
name: backup_through_a_lost_map
seed_offset: 954
duration: 5399ms
cluster:
  nodes: 2
  founders: 1
  keyspace: {n: 1, r: 1, w: 1, sloppy: false, dw: 0}
  partitions: 2
  gossip_interval: 50ms
  store: {sync: always, log_segment: 16KiB}
clients:
  - {name: client, count: 1}
operations:
  - {at: 1800ms, client: client1, node: n2, set: k1}
faults:
  - {at: 100ms, kind: stop, nodes: n1, for: 10ms}
  - {at: 186ms, kind: join, nodes: n2}
  - {at: 2s, kind: stop, nodes: n2}
  - {at: 2s, kind: stop, nodes: n1, for: 10ms}
  - {at: 2500ms, kind: bit_rot, nodes: n1, files: table}
  - {at: 2999ms, kind: stop, nodes: n1, for: 10ms}
  - {at: 4399ms, kind: backup, nodes: n1}
expect: {activity: off}
