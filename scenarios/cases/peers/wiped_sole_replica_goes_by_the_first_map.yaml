# A key has moved away from n2, its only replica. Then n2 loses its disk, and starts with a map from
# before the move. It must not answer by that map while it has met nobody.
# proof: engine/node/peers/gate.c
# - && !has_unchecked_map(node)
name: wiped_sole_replica_goes_by_the_first_map
duration: 9s
converge_within: 222s
cluster:
  node_settings: [{nodes: all, old_program: true}]
  nodes: 4
  founders: 2
  keyspace: {n: 1, r: 1, w: 1, dw: 0, pr: 0, pw: 0, sloppy: true, strict: false}
  partitions: 16
  gossip_interval: 150ms
  suspect_after: 300ms
  dead_after: 600ms
  request_timeout: 300ms
  anti_entropy_interval: 700ms
  handoff_interval: 400ms
  restart_after_halt: 1s
  store: {sync: always, log_segment: 16KiB, compression: none}
clients:
  - {name: a, count: 1}
  - {name: flow, count: 3, key_prefix: kf, keys: 200}
operations:
  - {at: 5000955179ns, client: flow2, node: n3, set: kf45, size: 64, ttl: 790ms}
  - {at: 5209387216ns, client: flow1, node: n2, get: kf45}
faults:
  - {at: 1s, kind: join, nodes: n3}
  - {at: 4900ms, kind: link, from: "n1 n3", to: n2, for: 2s, link: {latency: {low: 30ms}}}
  - {at: 5s, kind: disk_wipe, nodes: n2, for: 50ms}
expect:
  activity: off
  marks: [voter_outlived, join_begun, recount_ended]
  figures: [{figure: reads, at_most: 0}]
disk:
  sync_latency: {low: 15600us}
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  unsynced: lost
network: {link: {latency: {low: 300us}}}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads_failed, at_least: 1}
  - {figure: restarts, at_least: 1}
