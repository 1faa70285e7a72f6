# Only n3 has a value at a ballot ahead of the clocks, and is cut off as consensus ends. The move
# must wait for n3, or a SET would get a timestamp below that ballot (replica_monotone).
# proof: engine/node/coordinator/quorum/route.c
# - if (keyspace_is_in_changeover(place->keyspace))
# + if (false)
name: consensus_ends_while_an_owner_is_away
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
  - {name: c, count: 3, key_prefix: k, keys: 1}
operations:
  - {at: 850ms, client: c1, node: n1, set: k0}
  - {at: 1594ms, client: c3, node: n3, incr: k0}
  - {at: 2700ms, client: c2, node: n2, set: k0}
  - {at: 8800ms, client: c1, node: n2, get: k0}
faults:
  - {at: 880ms, kind: stop, nodes: n3, for: 50ms}
  - {at: 1590ms, kind: partition, groups: [n3, "n1 n2 n4"], for: 6s, when: {mark: proposal_stored}}
  - at: 1s
    kind: keyspaces
    cluster:
      keyspace: {linearizable: false, dw: 2, sloppy: false, strict: true, atomicity: best_effort}
expect: {activity: off}
