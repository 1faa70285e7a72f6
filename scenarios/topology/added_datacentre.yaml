# Proves that a cluster grows into another data centre while it serves: three nodes join there, then
# the keyspace gets two replicas there, with quorums of its own. Clients of the first data centre
# notice nothing, and in the end the second one can do without the first.
name: added_datacentre
proves: a data centre is added to a cluster under load, and then holds all data by itself
duration: 24s
converge_within: 60s
cluster:
  nodes: 6
  founders: 3
  keyspace: {n: {east: 3}, r: local, w: local}
  partitions: 16
  gossip_interval: 200ms
  suspect_after: 800ms
  dead_after: 1s
  handoff_interval: 500ms
  anti_entropy_interval: 1s
  hedge_after: 100ms
  node_settings:
    - {nodes: "n1 n2 n3", datacentre: east}
    - {nodes: "n4 n5 n6", datacentre: west}
network:
  link: {latency: {kind: uniform, low: 100us, high: 500us}}
  datacentres:
    - {from: east, to: west, link: {latency: {kind: uniform, low: 8ms, high: 12ms}}}
clients:
  - {name: east, count: 3, nodes: "datacentre:east", rate: 60, start: 1s, stop: 17900ms, keys: 60, mix: {set: 1, get: 2, put: 1}}
  - {name: west, count: 2, nodes: "datacentre:west", rate: 40, start: 19s, keys: 60, mix: {get: 2, set: 1}}
faults:
  - {at: 2s, kind: join, nodes: n4}
  - {at: 3s, kind: join, nodes: n5}
  - {at: 4s, kind: join, nodes: n6}
  - {at: 8s, kind: keyspaces, cluster: {keyspace: {n: {east: 3, west: 2}, r: local, w: local}}}
  - {at: 18s, for: 5s, kind: datacentre_outage, datacentre: east}
expect:
  figures:
    - {figure: reads_failed, clients: east, at_most: 0}
    - {figure: writes_refused, clients: east, at_most: 0}
    - {figure: writes_in_doubt, clients: east, at_most: 0}
    - {figure: reads_failed, clients: west, at_most: 0}
    - {figure: writes_refused, clients: west, at_most: 0}
