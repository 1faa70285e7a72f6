# Made by dunlin-sim shrink from scenarios/drawn/unlucky_node.yaml, seed 3637. It failed by
# availability: a read of k0 through n2, begun at 3.300600 s, failed although nothing had been
# wrong for 1.801 s: -UNAVAILABLE too few replicas can be reached: too few owners of the key
# answered the read
# proof: engine/node/peers/peer.c
# - if (peer->phase == PEER_DIALLING || peer->phase == PEER_GREETING)
# + if (false)
# proof: engine/node/peers/peer.c
# - if (may_lead_nowhere(node, peer, accepted))
# + if (false)
name: dial_from_before_a_restart
duration: 3303ms
converge_within: 120s
cluster:
  nodes: 2
  keyspace: {n: 1, r: 1, w: 1, sloppy: true, strict: false, dw: 0}
  keyspaces:
    - {name: other, prefix: "other:", n: 1, r: 1, w: 1, dw: 0}
  partitions: 16
  request_timeout: 246ms
  gossip_interval: 100ms
  suspect_after: 365ms
  dead_after: 221ms
  handoff_interval: 118ms
  anti_entropy_interval: 241ms
  read_repair: false
  store: {sync: always, sync_interval: 200ms, memtable: 8KiB, cache: 16KiB, log_segment: 16KiB}
  limits: {hints: 4KiB}
  node_settings:
    - {nodes: n1, clock: {offset: 1224ms}}
network: {link: {latency: {low: 300us}}}
clients:
  - {name: roaming, count: 1}
operations:
  - {at: 3300ms, client: roaming1, node: n2, get: k0}
faults:
  - {at: 1400ms, kind: crash, nodes: n1, for: 100ms, how: power}
  - {at: 100ms, kind: pause, nodes: n1, for: 1400ms}
expect: {activity: measured}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 1ms}
  unsynced: lost
reaches:
  - {figure: restarts, at_least: 1}
