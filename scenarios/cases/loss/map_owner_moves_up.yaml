# An owner that moves up in the list answers for keys of fewer copies that it never had.
#
# Made by dunlin-sim shrink from scenarios/topology/owners_change_places.yaml, seed 2. It failed by
# lost_writes: write #1 to two:11 was acknowledged at 0.102535 s and is gone, and nothing
# superseded it
# proof: engine/node/replica/loss/trust_rules.c
# - return TRUST_NEW_KEYS;
# + return TRUST_OK;
name: map_owner_moves_up
duration: 2904ms
cluster:
  nodes: 4
  keyspace: {n: 4, r: 2, w: 3, sloppy: false, dw: 0}
  keyspaces:
    - {name: two, prefix: "two:", n: 2, r: 1, w: 2, dw: 0}
  partitions: 64
clients:
  - {name: writer, count: 1, key_prefix: "two:"}
operations:
  - {at: 100ms, client: writer1, set: "two:11"}
faults:
  - {at: 100ms, kind: reweigh, nodes: n1}
  - {at: 2900ms, kind: reweigh, nodes: "n3 n4"}
network: {link: {latency: {low: 300us}}}
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
reaches:
  - {figure: writes, at_least: 1}
seed_offset: 2
