# New nodes answer no read until they have compared with all replicas, and one of those never came.
# proof: harness/judge/oracles/empty_node.c
# - !history->truth.uptime->nodes[node].has_settled ||
name: calm_waits_for_every_founder
duration: 3s
cluster:
  request_timeout: 200ms
  gossip_interval: 20ms
  suspect_after: 80ms
  keyspace: {dw: 0}
  forms_first: false
clients: [{name: c, count: 1}]
operations:
  - {at: 2500ms, client: c1, node: n1, get: k0}
faults:
  - {at: 0, kind: crash, nodes: n2}
expect: {activity: off}
reaches:
  - {figure: reads_failed, at_least: 1}
