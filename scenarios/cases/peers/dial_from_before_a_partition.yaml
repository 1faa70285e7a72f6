# Made by dunlin-sim shrink from scenarios/drawn/unlucky_node.yaml, seed 3312. It failed by
# availability: a write of k1 through n3, begun at 3.000600 s, failed although nothing had been
# wrong for 1.301 s: -UNAVAILABLE nothing was written, too few replicas can be reached
# proof: engine/node/peers/peer.c
# - if (peer->phase == PEER_DIALLING || peer->phase == PEER_GREETING)
# + if (false)
# proof: engine/node/peers/peer.c
# - if (may_lead_nowhere(node, peer, accepted))
# + if (false)
name: dial_from_before_a_partition
seed_offset: 440
duration: 3352ms
converge_within: 120s
cluster:
  nodes: 3
  keyspace: {n: 1, r: 1, w: 1, dw: 0, sloppy: true, strict: false}
  keyspaces:
    - {name: other, prefix: "other:", n: 1, r: 1, w: 1, dw: 0}
  partitions: 1
  request_timeout: 392ms
  gossip_interval: 109ms
  suspect_after: 273ms
  dead_after: 306ms
  handoff_interval: 775ms
  anti_entropy_interval: 738ms
  read_repair: false
  store: {sync: always, sync_interval: 200ms, log_segment: 16KiB}
  limits: {hints: 4KiB}
  node_settings:
    - {nodes: n1, clock: {offset: -2264ms}}
network: {link: {latency: {low: 300us}}}
clients:
  - {name: roaming, count: 1}
operations:
  - {at: 3300ms, client: roaming1, node: n3, set: k1}
faults:
  - {at: 881ms, kind: crash, nodes: n1, for: 809ms, how: power}
  - {at: 2041ms, kind: crash, nodes: n1, for: 10ms, how: power}
  - {at: 1651ms, kind: partition, for: 400ms, groups: [n1, "n2 n3"], one_way: true}
  - {at: 2051ms, kind: keyspaces, cluster: {keyspace: {n: 3, r: 3, w: 3}}}
expect: {activity: measured}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 1ms}
  unsynced: lost
reaches:
  - {figure: restarts, at_least: 1}
