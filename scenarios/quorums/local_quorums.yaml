# Proves that a data centre with quorums of its own needs no other one: while the other one is cut
# off or down, no request here fails, and afterwards both hold the same.
name: local_quorums
proves: with local quorums, the loss of one data centre fails no request in the other
duration: 14s
converge_within: 60s
cluster:
  nodes: 7
  keyspace: {n: {east: 3, west: 2}, r: local, w: local}
  gossip_interval: 200ms
  suspect_after: 800ms
  dead_after: 1s
  handoff_interval: 500ms
  anti_entropy_interval: 1s
  hedge_after: 100ms
  node_settings:
    - {nodes: "n1 n2 n3 n4", datacentre: east}
    - {nodes: "n5 n6 n7", datacentre: west}
network:
  link: {latency: {kind: uniform, low: 100us, high: 500us}}
  datacentres:
    - {from: east, to: west, link: {latency: {kind: uniform, low: 18ms, high: 25ms}}}
clients:
  - {name: east, count: 3, nodes: "datacentre:east", rate: 40, start: 2s, keys: 20, mix: {read: 2, get: 1, put: 2, set: 1}}
  - {name: west, count: 1, nodes: "datacentre:west", rate: 20, start: 2s, keys: 20, mix: {read: 2, get: 1, put: 2, set: 1}}
faults:
  - {at: 4s..5s, for: 4s..6s, kind: datacentre_outage, datacentre: west, how: {one_of: [network, kill, power]}}
expect:
  marks: [read_quorum_local, write_quorum_local]
  figures:
    - {figure: reads_failed, clients: east, at_most: 0}
    - {figure: writes_refused, clients: east, at_most: 0}
    - {figure: writes_in_doubt, clients: east, at_most: 0}
    # No request crosses the distance, which takes 36 ms there and back.
    - {figure: read_microseconds_p99, clients: east, at_most: 20000}
    - {figure: write_microseconds_p99, clients: east, at_most: 30000}
