# Each region has one replica, so all that a read fetches crosses between data centres. The writers
# send about 25 MB. If the readers fetched both other copies, that would add 240 MB.
name: large_values_stay_where_they_are
proves: a read fetches a large value only from a replica that differs
duration: 6s
cluster:
  nodes: 3
  keyspace: {n: {east: 1, west: 1, north: 1}, strict: {one_of: [true, false]}}
  node_settings:
    - {nodes: n1, datacentre: east}
    - {nodes: n2, datacentre: west}
    - {nodes: n3, datacentre: north}
network:
  datacentres:
    - {from: east, to: west, link: {latency: 10ms}}
    - {from: east, to: north, link: {latency: 15ms}}
    - {from: west, to: north, link: {latency: 20ms}}
clients:
  - {name: writer, node: any, count: 2, rate: 20, keys: 4, value_size: 100KiB, mix: {set: 1}}
  - {name: reader, node: any, count: 4, rate: 200, keys: 4, mix: {get: 1}}
faults:
  - {at: 2s, for: 500ms, kind: pause, nodes: n3}
expect:
  marks: [read_digest_agrees, read_digest_differs]
  figures:
    - {figure: stale_reads, at_most: 0}
    - {figure: bytes_between_datacentres, at_most: 70000000}
