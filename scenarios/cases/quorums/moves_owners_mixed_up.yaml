# While partitions move, a node takes the wrong ones of their owners for the former and the next: it
# asks those in its data centre first, and counts by the order before that.
#
# Made by dunlin-sim shrink from scenarios/topology/moves_over_distance.yaml, seed 10. It failed by
# regular_reads: a read of k12 that began at 3.403577 s gave nothing and missed write #1, which
# had been acknowledged at 3.402963 s
# proof: engine/node/core/quorum.c
# - place->was = was; place->will = will;
# + (void)was, (void)will;
name: moves_owners_mixed_up
duration: 3410ms
converge_within: 120s
cluster:
  nodes: 4
  keyspace: {sloppy: false, dw: 0}
  partitions: 16
  node_settings:
    - {nodes: "n1 n3", datacentre: east}
clients:
  - {name: client, count: 1}
operations:
  - {at: 3400ms, client: client1, set: k12}
  - {at: 3400ms, client: client1, node: n2, get: k12}
faults:
  - at: 100ms
    kind: link
    from: "n1 n3"
    to: "n2 n4"
    link: {latency: {kind: uniform, low: 10ms, high: 30ms}}
  - {at: 100ms, kind: leave, nodes: n1}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 1ms}
  unsynced: lost
reaches:
  - {figure: writes, at_least: 1}
