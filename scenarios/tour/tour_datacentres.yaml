# Chapter 2 of the tour. One of three data centres loses its power for a while.
name: tour_datacentres
proves: a key stays readable and writable without one of its three data centres
duration: 12s
cluster:
  nodes: 6
  partitions: 64
  keyspace: {n: 3, r: 2, w: 2, sloppy: false}
  anti_entropy_interval: 2s
  node_settings:
    - {nodes: n1 n2, datacentre: east}
    - {nodes: n3 n4, datacentre: south}
    - {nodes: n5 n6, datacentre: west}
network:
  datacentres:
    - {from: east, to: west, link: {latency: 10ms}}
    - {from: east, to: south, link: {latency: 15ms}}
    - {from: west, to: south, link: {latency: 20ms}}
clients: [{keys: 1, key_prefix: cart, datacentre: west}]
operations:
  - {at: 2s, client: client1, node: n5, set: cart0}
  - {at: 8s, client: client1, node: n5, set: cart0}
  - {at: 9s, client: client1, node: n6, get: cart0}
faults:
  - {at: 3s, for: 7s, kind: datacentre_outage, datacentre: east, how: power}
expect:
  figures: [{figure: requests_unanswered, at_most: 0}]
