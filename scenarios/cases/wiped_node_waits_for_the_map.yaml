# n2 loses its disk after a move has taken partitions from it, and starts with an older map. It
# meets the others at once, but their map is slow to come. With w: 1 it must not acknowledge writes
# meanwhile: it drops those partitions when the map comes.
name: wiped_node_waits_for_the_map
duration: 9s
converge_within: 100s
cluster:
  nodes: 3
  founders: 2
  keyspace: {n: 1, r: 1, w: 1}
  partitions: 16
  gossip_interval: 150ms
  suspect_after: 300ms
  dead_after: 600ms
  request_timeout: 300ms
  anti_entropy_interval: 700ms
  handoff_interval: 400ms
  restart_after_halt: 1s
  store: {sync: always, log_segment: 16KiB}
clients: [{name: a, count: 1, retries: 1}]
operations:
  - {at: 200ms, client: a1, node: n1, put: k1}
  - {at: 4s, client: a1, node: n1, set: k2}
  - {at: 5200ms, client: a1, node: n2, set: k4}
  - {at: 5240ms, client: a1, node: n2, set: k5}
  - {at: 5280ms, client: a1, node: n2, set: k6}
  - {at: 5320ms, client: a1, node: n2, set: k7}
  - {at: 5360ms, client: a1, node: n2, set: k8}
  - {at: 5400ms, client: a1, node: n2, set: k9}
  - {at: 5440ms, client: a1, node: n2, set: k10}
  - {at: 5480ms, client: a1, node: n2, set: k11}
  - {at: 5520ms, client: a1, node: n2, set: k12}
  - {at: 5560ms, client: a1, node: n2, set: k13}
  - {at: 5600ms, client: a1, node: n2, set: k14}
  - {at: 5640ms, client: a1, node: n2, set: k15}
expect: {activity: off, marks: [write_refused_for_floor]}
faults:
  - {at: 1s, kind: join, nodes: n3}
  - at: 4900ms
    kind: link
    from: "n1 n3"
    to: n2
    for: 1s
    link: {messages: [{kinds: map_told, latency: {low: 800ms}}]}
  - {at: 5s, kind: disk_wipe, nodes: n2, for: 50ms}
