# The leaving replica may hold the value of a last round, but answers no reads. An update must wait
# until its owner has compared with that replica, and not fail (availability).
# proof: engine/node/coordinator/quorum/route.c
# - if (keyspace_is_in_changeover(place->keyspace))
# + if (false)
name: consensus_ends_as_a_replica_leaves
duration: 3s
cluster:
  checks_strict: false
  nodes: 4
  partitions: 4
  request_timeout: 1s
  suspect_after: 400ms
  dead_after: 500ms
  gossip_interval: 100ms
  anti_entropy_interval: 500ms
  keyspace: {linearizable: true}
network: {link: {latency: {low: 1ms, high: 4ms}}}
clients:
  - {name: c, count: 3, key_prefix: k, keys: 3, rate: 200, mix: {incr: 3, get: 1}}
faults:
  - {at: 1s, kind: leave, nodes: n3}
  - at: 1s
    kind: keyspaces
    cluster: {keyspace: {linearizable: false, dw: 0, atomicity: best_effort}}
expect: {activity: off}
