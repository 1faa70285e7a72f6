# Proves that copies are spread over data centres: while one of three is cut off, clients of the
# others go on reading and writing every key, and afterwards it catches up.
name: datacentre_outage
proves: the loss of a data centre stops no client outside it
duration: 14s
converge_within: 60s
cluster:
  nodes: 6
  keyspace: {n: 3, r: 2, w: 2}
  gossip_interval: 200ms
  suspect_after: 800ms
  dead_after: 1s
  handoff_interval: 500ms
  anti_entropy_interval: 1s
  node_settings:
    - {nodes: "n1 n2", datacentre: east}
    - {nodes: "n3 n4", datacentre: west}
    - {nodes: "n5 n6", datacentre: north}
network:
  link: {latency: {kind: uniform, low: 100us, high: 500us}}
  datacentres:
    - {from: east, to: west, link: {latency: {kind: uniform, low: 8ms, high: 12ms}}}
    - {from: east, to: north, link: {latency: {kind: uniform, low: 18ms, high: 25ms}}}
    - {from: west, to: north, link: {latency: {kind: uniform, low: 12ms, high: 16ms}}}
clients:
  - {name: outside, count: 2, nodes: "datacentre:west datacentre:north", rate: 40, in_flight: 8, start: 2s, keys: 20, mix: {read: 2, put: 3}}
  - {name: inside, count: 1, nodes: "datacentre:east", rate: 10, in_flight: 8, start: 2s, keys: 20, mix: {read: 2, put: 3}}
faults:
  - {at: 4s..5s, for: 4s..6s, kind: datacentre_outage, datacentre: east}
expect:
  figures:
    - {figure: availability_permille, clients: outside, at_least: 850}
