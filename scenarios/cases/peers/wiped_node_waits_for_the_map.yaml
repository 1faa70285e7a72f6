# n2 loses its disk after a move has taken partitions from it, and starts with an older map. It
# meets the others, but their map is slow to come. With w: 1 it must not acknowledge writes
# meanwhile: it drops those partitions when the map comes.
# proof: engine/node/peers/write_floor.c
# - peer->floor_map <= 1 || peer->floor_map <= node->map
# + true
name: wiped_node_waits_for_the_map
duration: 9s
converge_within: 100s
cluster:
  nodes: 3
  founders: 2
  keyspace: {n: 2, r: 1, w: 1, dw: 0}
  partitions: 16
  gossip_interval: 150ms
  suspect_after: 300ms
  dead_after: 600ms
  request_timeout: 300ms
  anti_entropy_interval: 700ms
  handoff_interval: 400ms
  restart_after_halt: 1s
  store: {sync: always, log_segment: 16KiB}
  work_cost: {entry: 0, kibibyte: 0, socket: 0}
clients: [{name: a, count: 1}]
operations:
  - {at: 200ms, client: a1, node: n1, put: k1}
  - {at: 4s, client: a1, node: n1, set: k2}
  - {at: 5200ms, client: a1, node: n2, set: k4}
  - {at: 5208ms, client: a1, node: n2, set: k5}
  - {at: 5216ms, client: a1, node: n2, set: k6}
  - {at: 5224ms, client: a1, node: n2, set: k7}
  - {at: 5232ms, client: a1, node: n2, set: k8}
  - {at: 5240ms, client: a1, node: n2, set: k9}
  - {at: 5248ms, client: a1, node: n2, set: k10}
  - {at: 5256ms, client: a1, node: n2, set: k11}
  - {at: 5264ms, client: a1, node: n2, set: k12}
  - {at: 5272ms, client: a1, node: n2, set: k13}
  - {at: 5280ms, client: a1, node: n2, set: k14}
  - {at: 5288ms, client: a1, node: n2, set: k15}
  - {at: 5296ms, client: a1, node: n2, set: k16}
  - {at: 5304ms, client: a1, node: n2, set: k17}
  - {at: 5312ms, client: a1, node: n2, set: k18}
  - {at: 5320ms, client: a1, node: n2, set: k19}
expect: {activity: off, marks: [write_refused_for_floor]}
faults:
  - {at: 1s, kind: join, nodes: n3}
  - at: 4900ms
    kind: link
    from: "n1 n3"
    to: n2
    for: 2s
    link: {latency: {low: 30ms}}
  - {at: 5s, kind: disk_wipe, nodes: n2, for: 50ms}
