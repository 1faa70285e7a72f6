# The drills for data centres, in short. On real nodes each step is a subcommand of `dunlin`.
name: regions
edition: 2
proves: a data centre is added and cut off, and then the first is destroyed, given up and rebuilt
duration: 20s
cluster:
  nodes: 6
  founders: 2
  partitions: 8
  keyspace: {n: {east: 2}, r: local, w: local}
  node_settings:
    - {nodes: n1 n2 n5 n6, datacentre: east}
    - {nodes: n3 n4, datacentre: west}
  gossip_interval: 100ms
  suspect_after: 500ms
  dead_after: 500ms
  handoff_interval: 300ms
  anti_entropy_interval: 500ms
network: {datacentres: [{from: east, to: west, link: {latency: 5ms}}]}
clients:
  - {name: east, count: 2, nodes: n1 n2, stop: 5s, rate: 30, keys: 100, mix: {set: 2, get: 1}}
  - {name: west, count: 2, nodes: n3 n4, start: 6s, rate: 10, keys: 100, mix: {set: 1, get: 2}}
# The waits for health put off the later steps, so most of the duration is room for a slow machine.
faults:
  - {at: 200ms, kind: join, nodes: n3 n4}
  - {at: 2s, kind: keyspaces, cluster: &both {keyspace: {n: {east: 2, west: 2}, r: local, w: local}}}
  - {at: 3500ms, kind: await_health}
  - {at: 3600ms, for: 1s, kind: datacentre_outage, datacentre: west}
  - {at: 5500ms, kind: await_health}
  - {at: 5600ms, kind: force_out, nodes: n1 n2}
  - {at: 6500ms, kind: join, nodes: n5 n6}
  - {at: 7s, kind: keyspaces, cluster: *both}
expect:
  figures: [{figure: writes_lost, at_most: 0}, {figure: faults_without_effect, at_most: 0}]
