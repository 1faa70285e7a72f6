# Concurrent blind writes are not settled and stay siblings.
#
# Made by dunlin-sim shrink from scenarios/quorums/blind_writes.yaml, seed 1. It failed by figures:
# siblings_max of the run is 2, and at most 1 is expected
# proof: engine/data/object/object_hiding.c
# - hiders->blind.flags != 0 && sibling_is_older(sibling,
# + false && sibling_is_older(sibling,
name: blind_never_settled
duration: 120ms
converge_within: 60s
cluster:
  nodes: 3
  keyspace: {n: 3, r: 1, w: 1, dw: 0}
  gossip_interval: 200ms
  suspect_after: 600ms
  dead_after: 1s
  request_timeout: 500ms
  handoff_interval: 500ms
  anti_entropy_interval: 1s
  node_settings:
    - {nodes: n1, clock: {offset: -300ms}}
clients:
  - {name: left, count: 1}
  - {name: right, count: 1}
operations:
  - {at: 100ms, client: right1, set: k0}
  - {at: 100ms, client: left1, set: k0}
  - {at: 110ms, client: right1, read: k0}
expect: {figures: [{figure: siblings_max, at_most: 1}]}
network: {link: {latency: {low: 300us}}}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 20ms}
  unsynced: lost
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
