# As consensus_ends_during_a_round, but the new write quorum is no majority. So the DEL does not ask
# for a timestamp first (regular_reads).
# proof: engine/node/coordinator/quorum/route.c
# - if (keyspace_is_in_changeover(place->keyspace))
# + if (false)
name: consensus_ends_before_a_plain_delete
duration: 3s
cluster:
  checks_strict: false
  nodes: 4
  partitions: 1
  request_timeout: 1s
  gossip_interval: 100ms
  anti_entropy_interval: 500ms
  keyspace: {linearizable: true}
network: {link: {latency: {low: 1ms}}}
clients:
  - {name: c, count: 3, key_prefix: k, keys: 1}
operations:
  - {at: 500ms, client: c1, node: n1, set: k0}
  - {at: 1594ms, client: c3, node: n3, incr: k0}
  - {at: 1623ms, client: c2, node: n2, remove: k0}
  - {at: 2800ms, client: c1, node: n2, get: k0}
faults:
  - {at: 600ms, kind: stop, nodes: n3, for: 100ms}
  - at: 1s
    kind: keyspaces
    cluster:
      keyspace: {linearizable: false, r: 3, w: 1, dw: 1, sloppy: false, atomicity: best_effort}
  - {at: 1598500us, kind: link, from: n3, to: "n2 n4", for: 10ms, link: {latency: {low: 60ms}}}
expect: {activity: off, marks: [proposal_replanned]}
