# Made by dunlin-sim shrink from scenarios/topology/leavers_in_a_row.yaml, seed 1. It failed by
# lost_writes: write #1 to k0 was acknowledged at 0.701925 s and is gone, and nothing superseded
# it
# proof: engine/node/replica/loss/trust_events.c
# - if (gone > 0 && (gone >= keyspace->before.w || list->after < list->before))
# + if (gone > 0 && (gone >= keyspace->before.w))
name: moves_take_copies_one_by_one
duration: 1300400us
cluster:
  nodes: 3
  partitions: 16
  keyspace: {n: 3, r: 2, w: 2, sloppy: false, dw: 0}
  gossip_interval: 100ms
  suspect_after: 300ms
  dead_after: 300ms
  anti_entropy_interval: 600s
  limits: {hints: 1KiB}
clients:
  - {name: near, count: 1}
operations:
  - {at: 700ms, client: near1, set: k0}
faults:
  - {at: 100ms, kind: partition, for: 700ms, groups: [n3, "n1 n2"]}
  - {at: 700ms, kind: leave, nodes: n1}
  - {at: 1300ms, kind: leave, nodes: n2}
network: {link: {latency: {low: 300us}}}
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: flushes, at_least: 1}
