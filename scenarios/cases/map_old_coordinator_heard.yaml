# A replica takes requests of coordinators that go by an older map, and by older owners.
#
# Made by dunlin-sim shrink from scenarios/family/stale_coordinator.yaml, seed 1. It failed by
# regular_reads: a read of k2 that began at 7.620600 s gave nothing and missed write #1, which had
# been acknowledged at 7.614229 s
name: map_old_coordinator_heard
duration: 7620200us
cluster:
  nodes: 4
  keyspace: {sloppy: false}
  partitions: 16
  gossip_interval: 400ms
  dead_after: 300ms
clients:
  - {name: writer, count: 1}
  - {name: reader, count: 1}
operations:
  - {at: 7600ms, client: writer1, node: n4, put: k2}
  - {at: 7620ms, client: reader1, node: n1, read: k2}
faults:
  - at: 500ms
    kind: link
    from: n4
    to: "n1 n2 n3"
    link:
      latency: {low: 100ms, high: 200ms}
      messages:
        - {kinds: "write write_reply read read_reply put put_reply", latency: {low: 1ms, high: 5ms}}
  - {at: 1s, kind: partition, for: 5600ms, groups: ["n4 writer1", "n1 n2 n3"]}
  - {at: 1s, kind: partition, groups: [n4, "n1 n3"]}
  - {at: 3s, kind: leave, nodes: n4}
network: {link: {latency: {low: 300us}}}
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
reaches:
  - {figure: reads, at_least: 1}
seed_offset: 3
