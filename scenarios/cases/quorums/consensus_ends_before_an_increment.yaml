# Only n3 has the value of a round, and is cut off as consensus ends. That value would replace an
# increment of k0 by the next owner (replies). Nobody can tell that k1 has no such value.
# proof: engine/node/coordinator/quorum/route.c
# - if (keyspace_is_in_changeover(place->keyspace))
# + if (false)
name: consensus_ends_before_an_increment
duration: 9s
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
  - {name: c, count: 3, key_prefix: k, keys: 2}
operations:
  - {at: 500ms, client: c1, node: n1, incr: k0}
  - {at: 600ms, client: c1, node: n1, incr: k1}
  - {at: 1594ms, client: c3, node: n3, incr: k0}
  - {at: 4s, client: c2, node: n2, incr: k0, by: 10, reply: UNAVAILABLE}
  - {at: 4s, client: c1, node: n2, incr: k1, by: 10, reply: UNAVAILABLE}
  - {at: 7700ms, client: c2, node: n2, incr: k0, by: 100, reply: 102}
  - {at: 8800ms, client: c1, node: n2, get: k0, reply: 102}
faults:
  - {at: 1590ms, kind: partition, groups: [n3, "n1 n2 n4"], for: 6s, when: {mark: proposal_stored}}
  - at: 1s
    kind: keyspaces
    cluster:
      keyspace: {linearizable: false, dw: 2, sloppy: false, strict: true, atomicity: best_effort}
expect: {activity: off}
