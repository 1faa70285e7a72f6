# An owner takes what it knew of some keys of a partition for what it knows of all of them.
#
# Made by dunlin-sim shrink from scenarios/topology/copies_of_two_kinds_move.yaml, seed 1. It failed
# by lost_writes: write #1 to k285 was acknowledged at 0.902535 s and is gone, and nothing
# superseded it
# proof: engine/node/replica/gc/horizon_known.c
# - || !owns(node, keyspace, partition)
# + || !member_owns(node, partition, KEYS_ANY, node->self)
# proof: engine/node/replica/gc/horizon_known.c
# - if (owns(node, i, partition))
# + if (member_owns(node, partition, KEYS_ANY, node->self))
name: horizon_of_keys_not_owned
duration: 3900400us
cluster:
  nodes: 5
  partitions: 16
  keyspace: {n: 3, r: 2, w: 2, dw: 0}
  keyspaces:
    - {name: four, prefix: "four:", n: 4, r: 2, w: 3, dw: 0}
  request_timeout: 300ms
  anti_entropy_interval: 400ms
clients:
  - {name: three, count: 1, keys: 300}
operations:
  - {at: 900ms, client: three1, set: k285}
  - {at: 900ms, client: three1, remove: k274}
faults:
  - {at: 3900ms, kind: reweigh, nodes: "n1 n5"}
network: {link: {latency: {low: 300us}}}
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
reaches:
  - {figure: writes, at_least: 1}
seed_offset: 1
