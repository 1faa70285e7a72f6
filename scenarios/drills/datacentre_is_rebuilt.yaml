# A data centre is out for a minute. Later it is destroyed, given up, and rebuilt on new machines,
# which must then do without the other one. The procedures are in docs/regions.md.
name: datacentre_is_rebuilt
edition: 2
proves: one data centre serves while the other is lost and rebuilt, and the new one gets all data
duration: 6m
cluster:
  nodes: 9
  founders: 6
  partitions: 64
  hedge_after: 120ms
  keyspace: &both {n: {east: 3, west: 3}, r: local, w: local}
  keyspaces: [{name: west_locks, prefix: "west:", n: {west: 3}, linearizable: true}]
  node_settings:
    - {nodes: n1..n3 n7..n9, datacentre: east}
    - {nodes: n4..n6, datacentre: west}
network: {datacentres: [{from: east, to: west, link: {latency: 38ms..42ms}}]}
clients:
  - {name: loader, count: 8, preload: true, keys: 20000, values: random, nodes: n1 n2}
  - {name: web, count: 2, nodes: n4..n6, start: 20s, stop: 290s, rate: 20, keys: 20000, values: random,
     mix: {set: 6, get: 3, remove: 1}}
  - {name: locker, count: 1, nodes: n4, start: 20s, stop: 290s, rate: 5, key_prefix: "west:", keys: 20, mix: {incr: 1}}
  - {name: rebuilt, count: 2, nodes: n7..n9, start: 310s, rate: 50, keys: 20000, mix: {get: 3, set: 1}}
faults:
  - {at: 30s, for: 1m, kind: datacentre_outage, datacentre: east, how: power}
  - {at: 150s, kind: force_out, nodes: n1..n3}
  - {at: 200s, kind: join, nodes: n7..n9}
  - {at: 220s, kind: keyspaces, cluster: {keyspace: *both}}
  - {at: 300s, for: 50s, kind: datacentre_outage, datacentre: west, how: power}
expect:
  figures:
    - {figure: requests_unanswered, clients: web, at_most: 0}
    - {figure: requests_unanswered, clients: locker, at_most: 0}
    - {figure: requests_unanswered, clients: rebuilt, at_most: 0}
    - {figure: writes_lost, at_most: 0}
    - {figure: move_milliseconds_max, at_most: 45s}
