# Made by dunlin-sim shrink from scenarios/leaver_reads_alone.yaml, seed 2. It failed by
# regular_reads: a read of k0 that began at 2.703689 s gave nothing and missed write #1, which had
# been acknowledged at 2.703265 s
name: map_deaf_leaver_ignored
duration: 2706ms
cluster: {nodes: 2, keyspace: {r: 1, w: 3, sloppy: false}}
clients:
  - {name: far, count: 1}
  - {name: near, count: 1}
operations:
  - {at: 2700ms, client: near1, put: k0}
  - {at: 2703ms, client: far1, read: k0}
faults:
  - {at: 1300ms, kind: partition, groups: ["n1 far1", n2]}
  - {at: 100ms, kind: leave, nodes: n1}
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 2}
