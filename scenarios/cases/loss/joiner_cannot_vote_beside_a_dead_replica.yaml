# A joining node votes only after it has heard all replicas. While one is dead, some locks stop, and
# `status` must say so.
# proof: engine/node/replica/loss/loss_votes.c
# - || !replica_may(node, DUTY_PROMISE, partition, place.keyspace)
# + || false
name: joiner_cannot_vote_beside_a_dead_replica
duration: 5s
cluster:
  nodes: 4
  founders: 3
  partitions: 8
  keyspace: {linearizable: true}
  request_timeout: 200ms
  gossip_interval: 100ms
  suspect_after: 200ms
  dead_after: 200ms
clients: [{count: 1, nodes: n1, rate: 30, keys: 20, mix: {set: 1}}]
faults:
  - {at: 1s, for: 3500ms, kind: crash, nodes: n2}
  - {at: 1100ms, kind: join, nodes: n4}
expect: {margins: checked}
