# The north has no replica, so `local` means the east there, and the west while the east is out.
name: region_without_replicas
proves: a data centre without replicas turns to another one when its usual one is out
duration: 9s
converge_within: 60s
cluster:
  nodes: 8
  keyspace: {n: {east: 3, west: 3}, r: local, w: local, sloppy: {one_of: [true, false]}}
  keyspaces:
    - {name: orders, prefix: "order:", n: {east: 3, west: 3}, r: local, w: each}
    - {name: carts, prefix: "cart:", n: {east: 3, west: 3}, r: local, w: local, home: west}
  partitions: 16
  gossip_interval: 200ms
  suspect_after: 600ms
  dead_after: 600ms
  hedge_after: 150ms
  node_settings:
    - {nodes: n1..n3, datacentre: east}
    - {nodes: n4..n6, datacentre: west}
    - {nodes: n7..n8, datacentre: north}
network:
  datacentres:
    - {from: east, to: west, link: {latency: {low: 20ms}}}
    - {from: east, to: north, link: {latency: {low: 30ms}}}
    - {from: west, to: north, link: {latency: {low: 5ms}}}
clients:
  - {name: usual, nodes: "datacentre:north", node: any, rate: 10, start: 1s, stop: 3s, keys: 5, mix: {set: 1, get: 1}}
  - {name: nearest, nodes: "datacentre:north", rate: 10, start: 1s, stop: 3s, key_prefix: "order:", mix: {get: 1}}
  - {name: home, nodes: "datacentre:north", rate: 10, start: 1s, stop: 3s, key_prefix: "cart:", mix: {set: 1, get: 1}}
  - {name: outage, nodes: "datacentre:north", node: any, rate: 30, start: 6s, keys: 5, mix: {set: 2, get: 2, remove: 1}}
  - {name: counter, nodes: "datacentre:north", rate: 10, start: 6s, key_prefix: count, keys: 5, mix: {incr: 1}}
faults:
  - {at: 3500ms, for: 6s, kind: datacentre_outage, datacentre: east, how: {one_of: [network, kill, power]}}
expect:
  figures:
    - {figure: reads_failed, at_most: 0}
    - {figure: writes_refused, at_most: 0}
    - {figure: writes_in_doubt, at_most: 0}
    # A round trip takes 60 ms to the east, and 10 ms to the west.
    - {figure: read_microseconds_p50, clients: usual, at_least: 60000}
    - {figure: read_microseconds_p99, clients: nearest, at_most: 30000}
    - {figure: read_microseconds_p99, clients: home, at_most: 30000}
