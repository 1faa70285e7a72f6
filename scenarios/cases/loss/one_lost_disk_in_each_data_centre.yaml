# With `w: local`, each write is on two replicas of one data centre. One lost disk in each data
# centre was reported as a loss all the same.
# proof: engine/node/replica/loss/loss.c
# - config->w_place == QUORUM_LOCAL;
# + false;
name: one_lost_disk_in_each_data_centre
duration: 6s
cluster:
  nodes: 6
  node_settings: [{nodes: n1..n3, datacentre: east}, {nodes: n4..n6, datacentre: west}]
  keyspace: {n: {east: 3, west: 3}, r: local, w: local}
  partitions: 4
network: {datacentres: [{from: east, to: west, link: {latency: {kind: uniform, low: 8ms, high: 12ms}}}]}
clients:
  - {name: a, count: 2, node: any, rate: 10, keys: 8, mix: {set: 2, setnx: 1, get: 2}}
faults:
  - {at: 2s, kind: disk_wipe, nodes: n1 n4, for: 100ms}
expect: {margins: checked, activity: measured, availability: measured}
