# n3 dies during a round, just as consensus ends. It may hold a value that would replace later
# updates, so the other two replicas refuse those until it is back.
# proof: engine/node/coordinator/quorum/route.c
# - if (keyspace_is_in_changeover(place->keyspace))
# + if (false)
name: owner_dies_as_consensus_ends
duration: 11s
cluster:
  nodes: 4
  partitions: 1
  request_timeout: 1s
  suspect_after: 400ms
  dead_after: 500ms
  gossip_interval: 100ms
  anti_entropy_interval: 500ms
  keyspace: {linearizable: true}
network: {link: {latency: {low: 1ms}}}
clients:
  - {name: c, count: 3, key_prefix: k, keys: 1}
operations:
  - {at: 500ms, client: c1, node: n1, incr: k0}
  - {at: 1594ms, client: c3, node: n3, incr: k0}
  - {at: 7s, client: c2, node: n2, incr: k0, reply: UNAVAILABLE}
  - {at: 10s, client: c2, node: n2, incr: k0, reply: 2..3}
faults:
  - {at: 1590ms, kind: crash, nodes: n3, for: 7s, when: {mark: proposal_stored}}
  - at: 1s
    kind: keyspaces
    cluster:
      keyspace: {linearizable: false, dw: 2, sloppy: false, strict: true, atomicity: best_effort}
expect: {activity: off}
