# A keyspace is changed to w: local, and each data centre then counts by itself, as it may.
# proof: harness/judge/record/key_promises.c
# - keyspace_of(history, i, key)->w_place != QUORUM_LOCAL
# + keyspace_of(history, 0, key)->w_place != QUORUM_LOCAL
name: keyspace_becomes_local
duration: 3s
cluster:
  nodes: 4
  partitions: 1
  node_settings: [{nodes: n1 n2, datacentre: east}, {nodes: n3 n4, datacentre: west}]
  keyspace: {n: {east: 2, west: 2}, r: each, w: each, sloppy: false}
network: {datacentres: [{from: east, to: west, link: {latency: 10ms}}]}
clients: [{name: counter, count: 4, start: 2s, keys: 1, mix: {incr: 1}}]
faults:
  - at: 300ms
    kind: keyspaces
    cluster: {keyspace: {n: {east: 2, west: 2}, r: local, w: local, sloppy: false}}
