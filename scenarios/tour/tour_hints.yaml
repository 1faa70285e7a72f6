# Chapter 6 of the tour. Two of a key's three replicas are down when it is written.
name: tour_hints
proves: fallbacks keep a key writable, and hand the write over afterwards
duration: 8s
cluster:
  nodes: 5
  partitions: 64
  keyspace: {n: 3, r: 2, w: 2, sloppy: true}
  handoff_interval: 500ms
  anti_entropy_interval: 0
network: {link: {latency: 1ms}}
clients: [{keys: 1, key_prefix: cart}]
operations:
  - {at: 1s, client: client1, node: n1, set: cart0}
  - {at: 3s, client: client1, node: n1, set: cart0}
faults:
  - {at: 2s, for: 3s, kind: stop, nodes: n2 n4}
expect:
  figures: [{figure: hints_delivered, at_least: 2}, {figure: requests_unanswered, at_most: 0}]
