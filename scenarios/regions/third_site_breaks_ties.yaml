# One node at a third site gives either region a majority.
# All clients are in the east. The west is without power from 10 s to 40 s. See docs/regions.md.
name: third_site_breaks_ties
edition: 2
proves: reads, writes and locks go on through the outage of a region
duration: 45s
cluster:
  nodes: 5
  node_settings:
    - {nodes: n1..n2, datacentre: east}
    - {nodes: n3..n4, datacentre: west}
    - {nodes: n5, datacentre: north}
  keyspace: {n: {east: 2, west: 2, north: 1}, sloppy: false}
  keyspaces: [{name: locks, prefix: "lock:", n: {east: 2, west: 2, north: 1}, linearizable: true, home: east}]
  hedge_after: 120ms
network:
  datacentres:
    - {from: east, to: west, link: {latency: 40ms}}
    - {from: east, to: north, link: {latency: 20ms}}
    - {from: west, to: north, link: {latency: 20ms}}
clients:
  - {name: write, key_prefix: a, mix: {set: 1}, <<: &before {datacentre: east, rate: 10, keys: 50, start: 2s, stop: 9s}}
  - {name: read, key_prefix: a, mix: {get: 1}, <<: *before}
  - {name: lock, key_prefix: "lock:a", keys: 10000, mix: {setnx: 1}, <<: *before}
  - {name: write_in_outage, key_prefix: b, mix: {set: 1}, <<: &during {datacentre: east, rate: 5, keys: 50, start: 10s, stop: 35s}}
  - {name: read_in_outage, key_prefix: a, mix: {get: 1}, <<: *during}
  - {name: lock_in_outage, key_prefix: "lock:b", keys: 10000, mix: {setnx: 1}, <<: *during}
faults: [{at: 10s, for: 30s, kind: datacentre_outage, datacentre: west, how: power}]
expect:
  objectives:
    - {clients: write, within: 55ms, at_least: 95%}
    - {clients: read, within: 55ms, at_least: 95%}
    - {clients: lock, within: 105ms, at_least: 95%}
    - {clients: write_in_outage, within: 55ms, at_least: 95%}
    - {clients: read_in_outage, within: 55ms, at_least: 95%}
    - {clients: lock_in_outage, within: 105ms, at_least: 95%}
