# A dead leaver is passed over although one copy is enough for a write, and it may have the only
# one.
#
# Made by dunlin-sim shrink from scenarios/topology/leaver_dies_with_a_write.yaml, seed 10. It
# failed by regular_reads: a read of k3 that began at 3.140000 s gave nothing and missed write #1,
# which had been acknowledged at 0.630060 s
name: moves_give_up_a_lone_copy
duration: 3100200us
converge_within: 60s
cluster:
  nodes: 2
  keyspace: {r: 3, w: 1, sloppy: false}
  gossip_interval: 50ms
  suspect_after: 300ms
  dead_after: 300ms
network: {link: {latency: {low: 20ms}}}
clients:
  - {name: far, count: 1}
  - {name: near, count: 1}
operations:
  - {at: 550ms, client: far1, set: k3}
  - {at: 3100ms, client: near1, get: k3}
faults:
  - {at: 200ms, kind: partition, for: 500ms, groups: ["n1 far1", n2]}
  - {at: 600ms, kind: leave, nodes: n1}
  - {at: 900ms, kind: crash, nodes: n1}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 1ms}
  unsynced: lost
reaches:
  - {figure: writes, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
