# Each region waits only for its own replicas.
# All clients are in the east. The west is without power from 10 s to 40 s. See docs/regions.md.
name: both_regions_write
edition: 2
proves: writes stay local and go on through an outage, but a shared lock needs both regions
duration: 45s
cluster:
  nodes: 6
  node_settings: [{nodes: n1..n3, datacentre: east}, {nodes: n4..n6, datacentre: west}]
  keyspace: {n: {east: 3, west: 3}, r: local, w: local}
  keyspaces: [{name: locks, prefix: "lock:", n: {east: 3, west: 3}, linearizable: true, home: east}]
  hedge_after: 120ms
network: {datacentres: [{from: east, to: west, link: {latency: 40ms}}]}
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
    - {clients: write, within: 10ms, at_least: 95%}
    - {clients: read, within: 10ms, at_least: 95%}
    - {clients: lock, within: 190ms, at_least: 95%}
    - {clients: write_in_outage, within: 10ms, at_least: 95%}
    - {clients: read_in_outage, within: 10ms, at_least: 95%}
