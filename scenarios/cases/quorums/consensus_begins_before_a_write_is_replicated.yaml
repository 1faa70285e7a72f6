# Only n4 has a strict SET when consensus begins. A round that heard only the other two replicas
# would store the old value again at a later ballot (regular_reads).
# proof: engine/node/coordinator/quorum/route.c
# - if (keyspace_is_in_changeover(place->keyspace))
# + if (false)
name: consensus_begins_before_a_write_is_replicated
duration: 3s
cluster:
  nodes: 4
  partitions: 1
  request_timeout: 1s
  gossip_interval: 100ms
  anti_entropy_interval: 500ms
  keyspace: {n: 3, r: 2, w: 2, dw: 2, sloppy: false, strict: true, atomicity: best_effort}
network: {link: {latency: {low: 1ms}}}
clients:
  - {name: c, count: 3, key_prefix: k, keys: 1}
operations:
  - {at: 500ms, client: c1, node: n1, set: k0}
  - {at: 1600ms, client: c2, node: n4, set: k0}
  - {at: 1620ms, client: c3, node: n3, incr: k0}
  - {at: 2800ms, client: c1, node: n2, get: k0}
faults:
  - {at: 1s, kind: keyspaces, cluster: {keyspace: {linearizable: true}}}
  - {at: 1604500us, kind: link, from: n4, to: "n2 n3", for: 10ms, link: {latency: {low: 60ms}}}
expect: {activity: off, marks: [write_replanned, proposal_chosen]}
