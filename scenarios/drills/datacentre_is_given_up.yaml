# The larger of two data centres is destroyed, and the other gives it up. The procedure is in
# docs/recovery.md#a-data-centre-is-destroyed.
name: datacentre_is_given_up
proves: the survivors give up the data centre that had the majority, and keep what they acknowledged
duration: 100s
cluster:
  nodes: 5
  partitions: 64
  keyspace: {n: {east: 3, west: 2}, r: local, w: local}
  keyspaces:
    - {name: orders, prefix: "order:", n: {east: 3, west: 2}, r: local, w: each, sloppy: false}
    - {name: locks, prefix: "lock:", n: {east: 3, west: 2}, linearizable: true}
  node_settings:
    - {nodes: "n1 n2 n3", datacentre: east}
    - {nodes: "n4 n5", datacentre: west}
network:
  datacentres:
    - {from: east, to: west, link: {latency: {kind: uniform, low: 8ms, high: 12ms}}}
clients:
  - {name: web, count: 2, nodes: "n4 n5", rate: 10, keys: 1000, mix: {set: 6, get: 3, remove: 1}}
  - {name: shop, count: 1, nodes: n1, stop: 29s, rate: 20, key_prefix: "order:", keys: 1000, mix: {set: 1}}
  - {name: locker, count: 1, nodes: n4, stop: 29s, rate: 5, key_prefix: "lock:", keys: 20, mix: {incr: 1}}
  # These come when the command has ended.
  - {name: late_shop, count: 1, nodes: n4, start: 70s, rate: 10, key_prefix: "order:", keys: 1000, mix: {set: 1, get: 3}}
  - {name: late_locker, count: 1, nodes: n5, start: 70s, rate: 5, key_prefix: "lock:", keys: 20, mix: {incr: 1}}
faults:
  - {at: 30s, kind: force_out, nodes: "datacentre:east"}
expect:
  figures:
    - {figure: requests_unanswered, clients: web, at_most: 0}
    - {figure: requests_unanswered, clients: late_shop, at_most: 0}
    - {figure: requests_unanswered, clients: late_locker, at_most: 0}
    - {figure: writes_lost, at_most: 0}
    - {figure: move_milliseconds_max, at_most: 30s}
