# Fails by design. `health` and `status` go by the keyspace's quorums, so they say that nothing is
# stopped while a client that asks for all three replicas is refused.
name: health_for_every_quorum
proves: the margins of health do not cover requests with quorums of their own
duration: 3s
cluster:
  nodes: 3
  partitions: 8
  keyspace: {n: 3, r: 2, w: 2}
clients:
  - {nodes: n1, rate: 10, mix: {put: 1}, request: {w: 3}}
faults:
  - {at: 1s, for: 2s, kind: crash, nodes: n3}
expect:
  margins: checked
