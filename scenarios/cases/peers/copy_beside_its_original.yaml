# A node takes any process for a member that it has met once, and so links with its copy.
#
# Made by dunlin-sim shrink from scenarios/topology/copies_and_moves.yaml, seed 3. It failed by
# isolation: a copy of n2 has linked with a member, and sends it "gossip"
# proof: engine/node/peers/dial_back.c
# - && peer->acquaintance.process == check->process
name: copy_beside_its_original
duration: 500ms
cluster:
  nodes: 3
  founders: 3
  partitions: 16
  keyspace: {n: 3, r: 2, w: 2, dw: 0}
  gossip_interval: 200ms
  anti_entropy_interval: 2s
faults:
  - {at: 10ms, kind: copy, nodes: n2, for: 500ms}
expect: {activity: off}
network: {link: {latency: {low: 300us}}}
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
reaches:
  - {figure: impostor_greetings, at_least: 2}
