# An increment from before consensus reaches n4 between the prepare and the accept of a round. Its
# timestamp is above the ballot, but the round still replaces it. So n4 must not vote (updates).
# proof: engine/node/coordinator/quorum/route.c
# - if (keyspace_is_in_changeover(place->keyspace))
# + if (false)
name: consensus_begins_and_an_increment_meets_a_promise
duration: 5s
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
  - {at: 500ms, client: c1, node: n1, incr: k0}
  - {at: 1600ms, client: c2, node: n3, incr: k0, by: 10}
  - {at: 1620ms, client: c3, node: n2, incr: k0, by: 100}
  - {at: 4800ms, client: c1, node: n2, get: k0}
faults:
  - {at: 1s, kind: keyspaces, cluster: {keyspace: {linearizable: true}}}
  - {at: 1603500us, kind: cut, from: n3, to: n2}
  - {at: 1604ms, kind: clock_step, nodes: n3, by: 200ms}
  - {at: 1604500us, kind: link, from: n3, to: n4, for: 10ms, link: {latency: {low: 300ms}}}
  - {at: 1605030us, kind: partition, groups: [n3, n2], for: 1s}
  - {at: 1626ms, kind: link, from: n2, to: n4, for: 10ms, link: {latency: {low: 350ms}}}
expect: {activity: off, marks: [write_replanned, proposal_chosen]}
