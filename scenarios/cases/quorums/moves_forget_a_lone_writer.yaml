# Made by dunlin-sim shrink from scenarios/topology/leaver_of_small_quorums.yaml, seed 5. It failed
# by lost_writes: write #1 to k0 was acknowledged at 2.001865 s and is gone, and nothing superseded
# it
# proof: case map_deaf_leaver_ignored
name: moves_forget_a_lone_writer
duration: 2012ms
cluster:
  nodes: 4
  partitions: 16
  keyspace: {n: 2, r: 1, w: 1, sloppy: false, dw: 0}
  gossip_interval: 100ms
  suspect_after: 500ms
  dead_after: 500ms
clients:
  - {name: far, count: 1}
operations:
  - {at: 2s, client: far1, put: k0}
faults:
  - {at: 10ms, kind: partition, for: 1992ms, groups: ["n1 far1", "n2 n3 n4"]}
  - {at: 600ms, kind: leave, nodes: n1}
network: {link: {latency: {low: 300us}}}
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: flushes, at_least: 1}
seed_offset: 4
