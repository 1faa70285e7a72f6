# An owner pushes a tree to a newcomer that fetches it anyway.
#
# Made by dunlin-sim shrink from scenarios/topology/newcomer_filled_once.yaml, seed 1. It failed by
# figures: tree_keys_synced of the run is 131, and at most 84 is expected
name: exchange_pushes_what_is_fetched
duration: 1740ms
converge_within: 60s
cluster:
  nodes: 3
  founders: 2
  partitions: 1
  keyspace: {n: 3, r: 1, w: 3}
  gossip_interval: 100ms
  anti_entropy_interval: 2s
  store: {memtable: 8}
  request_timeout: 31250us
clients:
  - {name: client, count: 1, keys: 2000}
operations:
  - {at: 10ms, client: client1, node: n2, set: k473, size: 6400}
  - {at: 10ms, client: client1, node: n2, set: k407, size: 6400}
  - {at: 10ms, client: client1, node: n2, set: k1286, size: 6400}
  - {at: 20ms, client: client1, node: n2, set: k1503, size: 6400}
  - {at: 30ms, client: client1, node: n2, set: k499, size: 6400}
  - {at: 30ms, client: client1, node: n2, set: k666, size: 6400}
  - {at: 40ms, client: client1, node: n2, set: k1366, size: 6400}
  - {at: 40ms, client: client1, node: n2, set: k1604, size: 6400}
  - {at: 50ms, client: client1, node: n2, set: k429, size: 6400}
  - {at: 50ms, client: client1, node: n2, set: k1816, size: 6400}
  - {at: 60ms, client: client1, node: n2, set: k1795, size: 6400}
  - {at: 60ms, client: client1, node: n2, set: k856, size: 6400}
  - {at: 60ms, client: client1, node: n2, set: k1979, size: 6400}
  - {at: 60ms, client: client1, node: n2, set: k1651, size: 6400}
  - {at: 70ms, client: client1, node: n2, set: k1297, size: 6400}
  - {at: 80ms, client: client1, node: n2, set: k123, size: 6400}
  - {at: 80ms, client: client1, node: n2, set: k1955, size: 6400}
  - {at: 80ms, client: client1, node: n2, set: k1504, size: 6400}
  - {at: 90ms, client: client1, node: n2, set: k602, size: 6400}
  - {at: 90ms, client: client1, node: n2, set: k1802, size: 6400}
  - {at: 90ms, client: client1, node: n2, set: k1161, size: 6400}
  - {at: 90ms, client: client1, node: n2, set: k97, size: 6400}
  - {at: 90ms, client: client1, node: n2, set: k1568, size: 6400}
  - {at: 90ms, client: client1, node: n2, set: k51, size: 6400}
  - {at: 90ms, client: client1, node: n2, set: k1167, size: 6400}
  - {at: 90ms, client: client1, node: n2, set: k84, size: 6400}
  - {at: 90ms, client: client1, node: n1, set: k180, size: 6400}
  - {at: 90ms, client: client1, node: n2, set: k685, size: 6400}
  - {at: 90ms, client: client1, node: n2, set: k1496, size: 6400}
  - {at: 90ms, client: client1, node: n2, set: k243, size: 6400}
  - {at: 90ms, client: client1, node: n2, set: k729, size: 6400}
  - {at: 90ms, client: client1, node: n2, set: k204, size: 6400}
  - {at: 90ms, client: client1, node: n2, set: k1328, size: 6400}
  - {at: 90ms, client: client1, node: n2, set: k921, size: 6400}
  - {at: 90ms, client: client1, node: n2, set: k1179, size: 6400}
  - {at: 90ms, client: client1, node: n2, set: k1792, size: 6400}
  - {at: 90ms, client: client1, node: n2, set: k1937, size: 6400}
  - {at: 90ms, client: client1, node: n2, set: k1025, size: 6400}
  - {at: 90ms, client: client1, node: n2, set: k1902, size: 6400}
  - {at: 90ms, client: client1, node: n2, set: k1788, size: 6400}
  - {at: 90ms, client: client1, node: n2, set: k1834, size: 6400}
  - {at: 90ms, client: client1, node: n2, set: k1842, size: 6400}
  - {at: 90ms, client: client1, node: n2, set: k669, size: 6400}
  - {at: 90ms, client: client1, node: n2, set: k827, size: 6400}
  - {at: 90ms, client: client1, node: n2, set: k81, size: 6400}
  - {at: 90ms, client: client1, node: n2, set: k783, size: 6400}
  - {at: 100ms, client: client1, node: n2, set: k125, size: 6400}
  - {at: 100ms, client: client1, node: n2, set: k1417, size: 6400}
  - {at: 100ms, client: client1, node: n2, set: k1787, size: 6400}
  - {at: 100ms, client: client1, node: n2, set: k1367, size: 6400}
  - {at: 100ms, client: client1, node: n2, set: k1138, size: 42}
  - {at: 100ms, client: client1, node: n2, set: k1973, size: 6400}
  - {at: 100ms, client: client1, node: n2, set: k1539, size: 6400}
  - {at: 100ms, client: client1, node: n2, set: k1425, size: 6400}
  - {at: 100ms, client: client1, node: n2, set: k999, size: 6400}
  - {at: 100ms, client: client1, node: n2, set: k931, size: 6400}
  - {at: 100ms, client: client1, node: n2, set: k1833, size: 127100}
  - {at: 100ms, client: client1, node: n2, set: k1119, size: 6400}
  - {at: 100ms, client: client1, node: n2, set: k1513, size: 6400}
  - {at: 100ms, client: client1, node: n2, set: k1350, size: 6400}
  - {at: 150ms, client: client1, node: n2, set: k1587, size: 6400}
  - {at: 150ms, client: client1, node: n2, set: k1853, size: 6400}
  - {at: 200ms, client: client1, node: n2, set: k1323, size: 6400}
  - {at: 200ms, client: client1, node: n2, set: k837, size: 6400}
faults:
  - at: 170ms
    kind: link
    from: "n1 n2 n3"
    to: "n1 n2 n3"
    for: 1570ms
    link: {bandwidth: 100KiB}
  - {at: 170ms, kind: join, nodes: n3}
expect: {figures: [{figure: tree_keys_synced, at_most: 84}], activity: off}
disk: {sync_latency: {low: 720us}, read_latency: {low: 100us}, write_latency: {low: 50us}}
network: {link: {latency: {low: 300us}}}
reaches:
  - {figure: writes, at_least: 62}
  - {figure: hints_stored, at_least: 2}
  - {figure: flushes, at_least: 1}
