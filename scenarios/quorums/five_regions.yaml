# Proves that a key can have three replicas in each of five regions: while one region is cut off or
# down, no request in the others fails or leaves its region, and afterwards all hold the same.
name: five_regions
proves: with three replicas in each of five regions, the loss of one fails no request in the others
duration: 9s
converge_within: 60s
cluster:
  nodes: 15
  keyspace: {n: {us: 3, eu: 3, ap: 3, sa: 3, af: 3}, r: local, w: local}
  partitions: 16
  suspect_after: 1500ms
  dead_after: 1s
  handoff_interval: 500ms
  hedge_after: 300ms
  node_settings:
    - {nodes: n1..n3, datacentre: us}
    - {nodes: n4..n6, datacentre: eu}
    - {nodes: n7..n9, datacentre: ap}
    - {nodes: n10..n12, datacentre: sa}
    - {nodes: n13..n15, datacentre: af}
network:
  link: {latency: {kind: uniform, low: 100us, high: 500us}}
  datacentres:
    - {from: us, to: eu, link: &near {latency: {kind: uniform, low: 40ms, high: 45ms}}}
    - {from: us, to: sa, link: *near}
    - {from: eu, to: af, link: *near}
    - {from: us, to: ap, link: &far {latency: {kind: uniform, low: 75ms, high: 90ms}}}
    - {from: us, to: af, link: *far}
    - {from: eu, to: ap, link: *far}
    - {from: eu, to: sa, link: *far}
    - {from: ap, to: sa, link: *far}
    - {from: ap, to: af, link: *far}
    - {from: sa, to: af, link: *far}
clients:
  - {name: others, count: 4, nodes: n4..n15, node: any, rate: 15, start: 3s, keys: 40, mix: {read: 2, get: 1, put: 2, set: 1}}
  - {name: us, count: 1, nodes: "datacentre:us", rate: 15, start: 3s, keys: 40, mix: {read: 2, get: 1, put: 2, set: 1}}
faults:
  - {at: 4s..4500ms, for: 3s..4s, kind: datacentre_outage, datacentre: us, how: {one_of: [network, kill, power]}}
expect:
  availability: checked
  marks: [read_quorum_local, write_quorum_local, write_relayed]
  figures:
    - {figure: reads_failed, clients: others, at_most: 0}
    - {figure: writes_refused, clients: others, at_most: 0}
    - {figure: writes_in_doubt, clients: others, at_most: 0}
    # The nearest other region is 80 ms away, there and back.
    - {figure: read_microseconds_p99, clients: others, at_most: 40000}
    - {figure: write_microseconds_p99, clients: others, at_most: 40000}
