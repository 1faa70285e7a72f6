# n1 and n2 are put back to a saved map from before n3 joined, and link with each other. They must
# take the new map from n3, although they do not know that member.
# proof: engine/node/peers/greeting.c
# - asks_for_map(node, link, hello, cluster)
# + false
name: rollback_of_all_founders
duration: 12s
converge_within: 60s
cluster:
  nodes: 3
  founders: 2
  keyspace: {n: 2, r: 1, w: 2, sloppy: false, dw: 0}
  partitions: 4
  gossip_interval: 150ms
  anti_entropy_interval: 700ms
clients:
  - {name: a, count: 1}
operations:
  - {at: 7s, client: a1, node: n3, set: k3}
  - {at: 11s, client: a1, node: n1, get: k3}
faults:
  - {at: 500ms, kind: reweigh, nodes: n1}
  - {at: 2500ms, kind: disk_snapshot, nodes: "n1 n2", for: 10ms}
  - {at: 3s, kind: join, nodes: n3}
  - {at: 8s, kind: disk_rollback, nodes: "n1 n2", for: 10ms}
expect:
  activity: off
  figures: [{figure: faults_without_effect, at_most: 0}]
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
