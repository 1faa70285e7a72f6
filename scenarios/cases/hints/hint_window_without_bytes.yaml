# Made by dunlin-sim shrink from scenarios/repair/slow_links.yaml, seed 1. It failed by convergence:
# the cluster did not converge within 90.000 s after the last fault: n2 still keeps 2 hints: k47 for
# n3, k64 for n3
# proof: engine/node/repair/hints/hint_pass.c
# - pace_has_room(&pass->pace, pass->bytes_in_flight)
# + true
name: hint_window_without_bytes
duration: 129ms
converge_within: 90s
cluster:
  nodes: 3
  keyspace: {n: 2, w: 1, dw: 0}
  node_settings:
    - {nodes: n1, datacentre: a}
    - {nodes: n2, datacentre: b}
    - {nodes: n3, datacentre: c}
  partitions: 64
network: {datacentres: [{from: b, to: c, link: {bandwidth: 20KiB}}], link: {latency: {low: 300us}}}
clients:
  - {name: client, count: 1, datacentre: a}
operations:
  - {at: 120ms, client: client1, node: n2, set: k64, size: 65536}
  - {at: 120ms, client: client1, set: k47, size: 65536}
  - {at: 120ms, client: client1, node: n3, set: k66, size: 65536}
  - {at: 128ms, client: client1, set: k18, size: 65536}
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
reaches:
  - {figure: writes, at_least: 4}
  - {figure: hints_stored, at_least: 4}
