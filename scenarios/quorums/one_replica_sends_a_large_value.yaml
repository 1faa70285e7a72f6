# The readers' node is alone in its region and has no replica, so all that it fetches crosses
# between data centres. It reads about 55 MB, and a copy from each replica would be thrice that.
name: one_replica_sends_a_large_value
proves: a read through a node that is no replica fetches a large value once
duration: 6s
cluster:
  nodes: 4
  keyspace: {n: {east: 3}, strict: {one_of: [true, false]}}
  node_settings:
    - {nodes: [n1, n2, n3], datacentre: east}
    - {nodes: n4, datacentre: west}
network:
  datacentres:
    - {from: east, to: west, link: {latency: 2ms}}
clients:
  - {name: writer, nodes: n1, rate: 20, keys: 4, value_size: 100KiB, mix: {set: 1}}
  - {name: reader, nodes: n4, count: 4, rate: 100, keys: 4, mix: {get: 1}}
faults:
  - {at: 2s, for: 500ms, kind: pause, nodes: n3}
  - {at: 4s, for: 500ms, kind: crash, nodes: n2}
expect:
  marks: [read_digest_agrees, read_fetches_at_once]
  figures:
    - {figure: stale_reads, at_most: 0}
    - {figure: bytes_between_datacentres, at_most: 80000000}
    # Two round trips of 4 ms: one for the size, and one for the value.
    - {figure: read_microseconds_p50, at_most: 11000}
