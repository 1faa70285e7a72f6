# A data centre gets its first replicas, with w: local. Their first writes must wait for the write
# floor of an old replica, which comes over the long link.
# proof: engine/node/coordinator/coordinator_put_mint.c
# - arrivals_bring_floor(node, quorum)
# + false
name: new_centre_refuses_first_write
seed_offset: 959246
duration: 6265390119ns
converge_within: 4m
cluster:
  nodes: 6
  founders: 3
  keyspace: {n: {east: 3}, r: local, w: local, dw: 0}
  partitions: 4
  gossip_interval: 200ms
  suspect_after: 800ms
  dead_after: 1s
  handoff_interval: 500ms
  anti_entropy_interval: 1s
  hedge_after: 100ms
  node_settings:
    - {nodes: "n1 n2 n3", datacentre: east}
    - {nodes: "n4 n5 n6", datacentre: west}
  store: {log_segment: 64KiB, compression: none}
  step_cost: 5us
  work_cost: {entry: 0, kibibyte: 0, socket: 0}
  flow_control: false
  forms_first: false
  limits: {repair_rate: 64MiB}
network:
  link: {latency: {low: 300us}}
  datacentres:
    - {from: east, to: west, link: {latency: {kind: uniform, low: 8ms, high: 12ms}}}
  host_bandwidth: 0
clients:
  - {name: east, count: 3, keys: 20}
  - {name: west, count: 2, keys: 20}
  - {name: flow, count: 6, key_prefix: kf, keys: 100}
operations:
  - {at: 5998684843ns, client: flow5, node: n4, set: kf31, size: 256}
  - {at: 6007134308ns, client: flow1, node: n6, set: kf31, size: 256}
faults:
  - {at: 1860226374ns, kind: join, nodes: n4}
  - {at: 2835415461ns, kind: join, nodes: n5}
  - {at: 3835415461ns, kind: join, nodes: n6}
  - at: 5835415461ns
    kind: keyspaces
    cluster: {keyspace: {n: {east: 3, west: 2}, r: local, w: local}}
expect:
  activity: off
  marks: [write_acknowledged_in_move, write_awaits_floor]
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
reaches:
  - {figure: writes, at_least: 1}
