# Proves that a write with the quorum `each` is in every data centre when it is acknowledged: while
# one of them is down, writes are refused, though more than half of all replicas live. Local reads
# go on.
name: each_quorum
proves: the quorum each acknowledges no write that a data centre has missed
duration: 14s
converge_within: 60s
cluster:
  partitions: 64
  nodes: 6
  keyspace: {n: {east: 3, west: 2}, r: local, w: each}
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
  - {name: readers, count: 2, nodes: "datacentre:east", rate: 40, start: 2s, keys: 20, mix: {read: 1}}
  - {name: before, count: 2, nodes: "datacentre:east", rate: 40, start: 2s, stop: 3900ms, keys: 20, mix: {set: 1}}
  - {name: during, count: 2, nodes: "datacentre:east", rate: 40, start: 5s, stop: 7900ms, keys: 20, mix: {set: 1}}
  - {name: after, count: 2, nodes: "datacentre:east", rate: 40, start: 11s, keys: 20, mix: {set: 1}}
faults:
  - {at: 4s, for: 4s, kind: datacentre_outage, datacentre: west, how: {one_of: [kill, power]}}
expect:
  marks: [write_quorum_each]
  figures:
    - {figure: reads_failed, clients: readers, at_most: 0}
    - {figure: availability_permille, clients: before, at_least: 1000}
    - {figure: availability_permille, clients: during, at_most: 0}
    - {figure: writes_refused, clients: during, at_least: 50}
    - {figure: availability_permille, clients: after, at_least: 1000}
