# A second data centre is added. Later it is lost, and is removed after two minutes. The procedure
# is in docs/regions.md.
name: datacentre_comes_and_goes
proves: a data centre is added, and a lost one removed, while the first one serves
duration: 8m
cluster:
  nodes: 5
  founders: 3
  partitions: 256
  step_cost: {low: 20us}
  work_cost: {entry: 3us, kibibyte: 2us}
  keyspace: {n: {east: 3}, r: local, w: local}
  node_settings:
    - {nodes: "n1 n2 n3", datacentre: east}
    - {nodes: "n4 n5", datacentre: west}
network:
  link: {bandwidth: 100MiB}
  datacentres:
    - {from: east, to: west, link: {latency: {kind: uniform, low: 8ms, high: 12ms}}}
disk: {bandwidth: 200MiB, sync_latency: {low: 5ms}}
clients:
  - {name: loader, count: 16, preload: true, keys: 100000, values: random, nodes: "n1 n2"}
  - {name: web, count: 8, nodes: "n1 n2 n3", start: 30s, rate: 100, keys: 100000, values: random,
     mix: {set: 6, get: 3, remove: 1}}
faults:
  - {at: 40s, kind: join, nodes: n4}
  - {at: 45s, kind: join, nodes: n5}
  - {at: 1m, kind: keyspaces, cluster: {keyspace: {n: {east: 3, west: 2}, r: local, w: local}}}
  - {at: 3m, kind: crash, nodes: "n4 n5", how: power}
  - {at: 5m, kind: keyspaces, cluster: {keyspace: {n: {east: 3}, r: local, w: local}}}
  - {at: 310s, kind: lose, nodes: "n4 n5"}
expect:
  figures:
    - {figure: keys, at_least: 100000}
    - {figure: requests_unanswered, clients: web, at_most: 0}
    - {figure: writes_lost, at_most: 0}
    - {figure: move_milliseconds_max, at_most: 45s}
    - {figure: converged_after_milliseconds, at_most: 60s}
