# Whether a node owned all of a partition is asked of the present keyspaces, and not of former ones.
#
# Made by dunlin-sim shrink from scenarios/topology/keyspace_goes.yaml, seed 1. It failed by
# regular_reads: a read of c9 that began at 0.020600 s gave nothing and missed write #1, which had
# been acknowledged at 0.005490 s
# proof: engine/node/replica/former_layout.c
# - return owned_of(node, &node->layout, before, now) && owned_of(node, &former->layout, before,
# - now);
# + return owned_of(node, &node->layout, before, now);
name: settings_former_prefix_ignored
edition: 2
duration: 31ms
converge_within: 60s
cluster:
  nodes: 3
  keyspace: {n: 3, r: 1, w: 3, sloppy: false, dw: 0}
  keyspaces:
    - {name: carts, prefix: c, n: 1, r: 1, w: 1, sloppy: false, dw: 0}
  anti_entropy_interval: 20s
  read_repair: false
  partitions: 64
  step_cost: 5us
  work_cost: {entry: 0, kibibyte: 0, socket: 0}
  flow_control: false
  forms_first: false
  limits: {repair_rate: 64MiB}
clients:
  - {name: writer, count: 1, key_prefix: c}
  - {name: reader, count: 1, key_prefix: c}
operations:
  - {at: 1ms, client: writer1, set: c9}
  - {at: 20ms, client: reader1, get: c9}
faults:
  - at: 10ms
    kind: settings
    nodes: "n1 n2 n3"
    for: 10ms
    cluster: {keyspaces: [{name: carts, prefix: other, n: 1, r: 1, w: 1, sloppy: false, dw: 0}]}
network: {link: {latency: {low: 300us}}, host_bandwidth: 0}
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
