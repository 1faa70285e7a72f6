# Proves that a member goes on answering reads if it skips the map in which a cluster's first change
# is planned. Only voters hear of each map at once, so in a cluster of more than seven some do.
name: first_change_unnoticed
proves: the first change of a large cluster fails no read
duration: 4s
cluster:
  nodes: 12
  keyspace: {n: {a: 3, b: 3}, r: 4, w: 4, sloppy: false}
  partitions: 4
  node_settings:
    - {nodes: n1..n3, datacentre: a}
    - {nodes: n4..n6, datacentre: b}
    - {nodes: n7..n9, datacentre: c}
    - {nodes: n10..n12, datacentre: d}
network: {link: {latency: 100us..500us}}  # also between the data centres
clients:
  - {count: 2, node: any, rate: 30, start: 1s, keys: 10, mix: {get: 3, set: 1}}
faults:
  - {at: 2s, kind: keyspaces, cluster: {keyspace: {n: {c: 3, d: 3}, r: 4, w: 4}}}
expect:
  marks: [map_skipped]
  figures:
    - {figure: reads_failed, at_most: 0}
