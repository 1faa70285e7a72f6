# A replica that lacks the only one of the other data centre must refuse a write with w = all, and
# not leave it in doubt. A fallback in its own data centre is of no use.
# proof: engine/node/core/quorum.c
# - if (quorum->centres.count == 0) return fallbacks;
# + return fallbacks;
name: fallback_in_the_wrong_data_centre
duration: 3s
cluster:
  nodes: 5
  keyspace: {n: {east: 1, west: 3}, r: local, w: all, sloppy: true, dw: 0}
  node_settings:
    - {nodes: all, datacentre: west}
    - {nodes: n1, datacentre: east}
  partitions: 1
clients:
  - {name: client, count: 1}
operations:
  - {at: 2s, client: client1, node: n2, set: k0, reply: UNAVAILABLE}
faults:
  - {at: 1s, kind: stop, nodes: n1}
expect: {activity: off}
