# n4 has replaced n1, which the files of n2 and n3 still name. When these two restart without keys,
# they must not take that for a start with more members, and drop the identity. With n4 wiped, the
# cluster would draw a new one, and refuse the disk that n4 gets back.
# proof: engine/node/shape/cluster_id_protocol.c
# - node->map_durable <= 1 && members_count
# + members_count
name: keyless_node_keeps_its_identity
duration: 9s
cluster:
  nodes: 4
  founders: 3
  keyspace: {n: 2, dw: 0}
  partitions: 2
  gossip_interval: 100ms
  anti_entropy_interval: 300ms
faults:
  - {at: 200ms, kind: join, nodes: n4}
  - {at: 300ms, kind: leave, nodes: n1}
  - {at: 6s, kind: disk_snapshot, nodes: n4, for: 10ms}
  - {at: 7s, kind: disk_wipe, nodes: n4, for: 100ms}
  - {at: 7s, kind: crash, nodes: "n2 n3", for: 100ms}
  - {at: 8s, kind: disk_rollback, nodes: n4, for: 100ms}
expect:
  activity: off
  figures:
    - {figure: converged_after_milliseconds, at_most: 5000}
    - {figure: faults_without_effect, at_most: 0}
