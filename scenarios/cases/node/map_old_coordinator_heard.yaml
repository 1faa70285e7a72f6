# A replica takes requests of coordinators that go by an older map, and by older owners.
#
# n4 is removed while it is cut off. When its link to n2 returns, the new map takes longer than its
# requests. It coordinates a write every 100 ms, so that one of them falls into that gap.
# proof: engine/node/peer_dispatch.c
# - node->history != NULL && message->map < node->map &&
# + false && node->history != NULL && message->map < node->map &&
# scenario: family/stale_coordinator
name: map_old_coordinator_heard
duration: 7930ms
cluster:
  nodes: 4
  keyspace: {sloppy: false, dw: 0}
  partitions: 16
  gossip_interval: 400ms
  dead_after: 300ms
clients:
  - {name: writer, count: 7}
  - {name: reader, count: 1}
operations:
  - {at: 7300ms, client: writer1, node: n4, put: k2}
  - {at: 7320ms, client: reader1, node: n1, read: k2}
  - {at: 7400ms, client: writer2, node: n4, put: k2}
  - {at: 7420ms, client: reader1, node: n1, read: k2}
  - {at: 7500ms, client: writer3, node: n4, put: k2}
  - {at: 7520ms, client: reader1, node: n1, read: k2}
  - {at: 7600ms, client: writer4, node: n4, put: k2}
  - {at: 7620ms, client: reader1, node: n1, read: k2}
  - {at: 7700ms, client: writer5, node: n4, put: k2}
  - {at: 7720ms, client: reader1, node: n1, read: k2}
  - {at: 7800ms, client: writer6, node: n4, put: k2}
  - {at: 7820ms, client: reader1, node: n1, read: k2}
  - {at: 7900ms, client: writer7, node: n4, put: k2}
  - {at: 7920ms, client: reader1, node: n1, read: k2}
faults:
  - at: 500ms
    kind: link
    from: n4
    to: "n1 n2 n3"
    link:
      latency: {low: 200ms}
      messages:
        - {kinds: "write write_reply read read_reply put put_reply", latency: {low: 1ms, high: 5ms}}
  - {at: 1s, kind: partition, for: 5600ms, groups: ["n4 writer", "n1 n2 n3"]}
  - {at: 1s, kind: partition, groups: [n4, "n1 n3"]}
  - {at: 5800ms, kind: leave, nodes: n4}
network: {link: {latency: {low: 300us}}}
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
reaches:
  - {figure: reads, at_least: 1}
seed_offset: 4
expect: {stale_reads: checked}
