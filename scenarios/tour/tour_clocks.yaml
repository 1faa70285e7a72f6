# Chapter 4 of the tour. The versions D1 to D5 are the writes #1 to #5.
name: tour_clocks
proves: two writes that have not seen each other stay as siblings, until a third merges them
duration: 5s
cluster:
  nodes: 3
  keyspace: {n: 3, r: 1, w: 1}
clients: [{count: 3, keys: 1, key_prefix: cart}]
operations:
  - {at: 1s, client: client1, node: n1, put: cart0}
  - {at: 2s, client: client1, node: n1, put: cart0}
  - {at: 3s, client: client2, node: n2, put: cart0}
  - {at: 3100ms, client: client3, node: n3, put: cart0}
  - {at: 4s, client: client1, node: n1, merge: cart0}
faults:
  - {at: 2900ms, for: 400ms, kind: partition, groups: [n1, n2, n3]}
expect:
  figures: [{figure: siblings_at_end_max, at_most: 1}]
