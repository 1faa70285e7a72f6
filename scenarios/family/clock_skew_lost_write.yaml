# ScyllaDB: the clock of one node was late. A client wrote a key through another node, then through
# this one. Both writes were acknowledged, and the first one stood, because the last timestamp wins.
# https://github.com/scylladb/scylladb/issues/10966
# Dunlin: timestamps follow what a node has met, and a write that meets a newer one is put after it.
name: clock_skew_lost_write
proves: of two writes of a client the second one stands, whatever the clocks say
duration: 4s
cluster:
  nodes: 3
  keyspace: {sloppy: false}
  node_settings:
    - {nodes: n1, clock: {offset: 20s}}
    - {nodes: n2, clock: {offset: -20s}}
clients:
  - {name: client, node: any, rate: 100, keys: 10, mix: {set: 2, get: 1}}
