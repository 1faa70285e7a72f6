# n3 forwards a write to the only replica, whose own request_timeout is too short for its disk. The
# write may end in doubt by that timeout, although less than half of n3's has passed.
# proof: harness/judge/oracles/reachable_quorum.c
# - took > need->uptime->nodes[node]
# + took > need->uptime->nodes[need->node]
name: replica_with_a_shorter_timeout
duration: 4s
cluster:
  nodes: 3
  node_settings: [{nodes: n2, weight: 4}]
  keyspace: {n: 1, r: 1, w: 1, dw: 1, sloppy: false}
  partitions: 4
  vnodes: 1
  request_timeout: 74ms
  store: {sync: never}
disk: {sync_latency: {low: 90ms}}
clients:
  - {name: client, count: 1, key_prefix: "ft:"}
operations:
  - {at: 3500ms, client: client1, node: n3, set: "ft:13"}
faults:
  - {at: 2s, for: 10ms, kind: settings, nodes: n3, cluster: {request_timeout: 230ms}}
expect: {activity: off}
reaches:
  - {figure: writes_in_doubt, at_least: 1}
