# Does a cart stay writable, and keep every item, when two regions lose their link?
#
# Each region waits only for its own replicas. DGET and DSET (read, put) keep concurrent changes as
# siblings, which the next reader merges. GET and SET keep only the last one.
#
# To see it fail, change `mix: {read: 1, put: 1}` to `mix: {get: 1, set: 1}`.
name: cart_in_two_regions
proves: both regions change a cart within 20 ms while their link is down, and no item is lost
duration: 20s
cluster:
  nodes: 6
  keyspace: {n: {us: 3, eu: 3}, r: local, w: local}
  node_settings: [{nodes: n1..n3, datacentre: us}, {nodes: n4..n6, datacentre: eu}]
network:
  datacentres: [{from: us, to: eu, link: {latency: 38ms..42ms}}]
clients:
  - &shop {name: us, datacentre: us, application: cart, count: 2, rate: 20, start: 1s,
           key_prefix: "cart:", keys: 20, mix: {read: 1, put: 1}}
  - {<<: *shop, name: eu, datacentre: eu}
faults:
  - {at: 5s, for: 10s, kind: partition, groups: ["datacentre:us", "datacentre:eu"]}
expect:
  objectives: [{within: 20ms, at_least: 99%}]
  figures: [{figure: cart_items_missing, at_most: 0}]
