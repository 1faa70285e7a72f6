# Proves that requests prefer near replicas: two of the four are in each data centre, two must
# answer, and the distance takes 80 ms there and back. Clients reach every node of their data
# centre, also those that own nothing of a key.
name: near_replicas
proves: requests that near replicas can answer do not wait for far ones
duration: 10s
converge_within: 60s
cluster:
  nodes: 8
  keyspace: {n: {east: 2, west: 2}, r: 2, w: 2}
  read_repair: false
  hedge_after: 200ms
  node_settings:
    - {nodes: "n1 n2 n3 n4", datacentre: east}
    - {nodes: "n5 n6 n7 n8", datacentre: west}
network:
  link: {latency: {kind: uniform, low: 100us, high: 500us}}
  datacentres:
    - {from: east, to: west, link: {latency: {kind: uniform, low: 39ms, high: 42ms}}}
clients:
  - {name: east, count: 2, nodes: "datacentre:east", rate: 40, start: 2s, keys: 40, mix: {get: 1, set: 1}}
  - {name: west, count: 2, nodes: "datacentre:west", rate: 40, start: 2s, keys: 40, key_prefix: "west", mix: {get: 1, set: 1}}
expect:
  figures:
    - {figure: read_microseconds_p99, clients: east, at_most: 20000}
    - {figure: write_microseconds_p99, clients: east, at_most: 30000}
    - {figure: read_microseconds_p99, clients: west, at_most: 20000}
    - {figure: write_microseconds_p99, clients: west, at_most: 30000}
