# Chapter 3 of the tour. One network partition hits an available and a consistent keyspace.
name: tour_cap
proves: cut off from the others, a node gives a stale cart, but refuses to give a stale balance
duration: 18s
cluster:
  nodes: 3
  partitions: 64
  keyspace: {n: 3, r: 1, w: 1, sloppy: false}
  keyspaces: [{name: balances, prefix: balance, n: 3, linearizable: true}]
  anti_entropy_interval: 2s
clients:
  - {name: shop, keys: 1, key_prefix: cart, failover: false}
  - {name: bank, keys: 1, key_prefix: balance, failover: false}
operations:
  - {at: 1s, client: shop1, node: n1, set: cart0}
  - {at: 1500ms, client: bank1, node: n1, set: balance0}
  - {at: 8s, client: shop1, node: n1, set: cart0}
  - {at: 8s, client: bank1, node: n1, set: balance0}
  - {at: 9s, client: shop1, node: n3, get: cart0}
  - {at: 9s, client: bank1, node: n3, get: balance0}
  - {at: 17s, client: shop1, node: n3, get: cart0}
  - {at: 17s, client: bank1, node: n3, get: balance0}
faults:
  - {at: 2s, for: 9s, kind: partition, groups: [n1 n2, n3]}
expect:
  figures: [{figure: stale_reads, at_least: 1}, {figure: reads_failed, at_least: 1}]
