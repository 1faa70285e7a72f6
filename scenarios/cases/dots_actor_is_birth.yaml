# A node names its actor after the second of its birth alone.
#
# Made by dunlin-sim shrink from scenarios/family/node_id_collision.yaml, seed 3. It failed by
# lost_concurrency: write #1 to k0 (acknowledged at 0.013750 s) is gone, and #3, whose writer had
# not seen it, is there alone
# proof: tests/planted/dots_actor_is_birth.patch
name: dots_actor_is_birth
edition: 2
duration: 20ms
cluster:
  nodes: 2
  keyspace: {dw: 0}
  partitions: 64
  step_cost: 5us
  work_cost: {entry: 0, kibibyte: 0, socket: 0}
  flow_control: false
  forms_first: false
  limits: {repair_rate: 64MiB}
clients:
  - {name: writer, count: 2}
operations:
  - {at: 10ms, client: writer2, put: k0}
  - {at: 10ms, client: writer1, put: k0}
  - {at: 10ms, client: writer1, put: k0}
network: {link: {latency: {low: 300us}}, host_bandwidth: 0}
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
