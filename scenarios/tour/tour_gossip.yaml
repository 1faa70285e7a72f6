# Chapter 5 of the tour. A node loses its power, and so cannot tell anybody.
name: tour_gossip
proves: the other nodes find out by gossip that a node has failed
duration: 25s
cluster:
  nodes: 5
  gossip_interval: 1s
  suspect_after: 3s
  dead_after: 4s
clients: [{keys: 1, key_prefix: cart}]
operations:
  - {at: 1s, client: client1, node: n1, set: cart0}
faults:
  - {at: 6s, for: 16s, kind: crash, how: power, nodes: n3}
expect:
  figures: [{figure: suspicions, at_least: 4}]
