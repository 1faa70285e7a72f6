# Proves that copies lie as far apart as they can: on distinct hosts, racks and data centres, so
# that no single failure takes two of three. A whole rack loses its power while clients go on, then
# a whole host with its two nodes, then a data centre is cut off.
name: racks
proves: no host, rack or data centre holds two copies while there is another
duration: 24s
cluster:
  nodes: 10
  placement: {one_of: [ring, balanced]}
  partitions: 256
  keyspace: {n: 3, r: 2, w: 2}
  gossip_interval: 200ms
  suspect_after: 600ms
  dead_after: 2s
  request_timeout: 1s
  anti_entropy_interval: 2s
  node_settings:
    - {nodes: "n1 n2", datacentre: west, rack: r1, host: h1}
    - {nodes: "n3 n4", datacentre: west, rack: r2}
    - {nodes: "n5 n6 n7", datacentre: east, rack: r1}
    - {nodes: "n8 n9 n10", datacentre: east, rack: r2, weight: 2}
network: {link: {latency: 100us..500us}}  # also between the data centres
clients:
  - {name: client, count: 6, nodes: "n3 n5 n8", rate: 150, in_flight: 2, start: 2s, keys: 400, retries: 2, mix: {read: 2, put: 3, set: 1}}
faults:
  - {at: 4s..5s, for: 3s, kind: crash, how: power, nodes: "n5 n6 n7"}
  - {at: 10s..11s, for: 3s, kind: crash, nodes: "n1 n2"}
  - {at: 16s..17s, for: 3s, kind: datacentre_outage, datacentre: west}
expect:
  figures:
    - {figure: operations_in_faults, at_least: 200}
    - {figure: writes_lost_excused, at_most: 0}
