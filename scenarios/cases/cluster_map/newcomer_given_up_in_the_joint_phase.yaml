# Partitions waited for a newcomer that never came. When it was given up during the joint phase of
# others, they were read from their next replicas at once, and handed over without any streaming.
# proof: engine/cluster/map/cluster_map_change.c
# - gives_up_one_that_came(contents, &contents->staged[i])
# + contents->staged[i].kind == MAP_GIVE_UP
name: newcomer_given_up_in_the_joint_phase
duration: 1900ms
converge_within: 6m
seed_offset: 944320
cluster:
  nodes: 7
  node_settings:
    - {nodes: all, datacentre: west}
    - {nodes: "n1 n3", datacentre: east}
  keyspace:
    n: {east: 2, west: 3}
    r: 2
    w: each
    dw: 1
    pr: 0
    pw: 0
    sloppy: false
    strict: false
  partitions: 8
  vnodes: 1
  request_timeout: 1500ms
  gossip_interval: 140ms
  suspect_after: 340ms
  dead_after: 650ms
  handoff_interval: 3s
  anti_entropy_interval: 260ms
  read_repair: true
  restart_after_halt: 150ms
  store: {sync: always, sync_interval: 580ms, log_segment: 16KiB}
  founders: 6
network: {connection_timeout: 2500ms, link: {latency: {low: 300us}}}
clients:
  - {name: b, count: 1}
operations:
  - {at: 200ms, client: b1, set: k12}
faults:
  - {at: 300ms, kind: move, nodes: n7, for: 600ms}
  - {at: 600ms, kind: join, nodes: n7}
  - {at: 1300ms, kind: lose, nodes: n7}
expect: {sample_every: 150ms, activity: off}
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: restarts, at_least: 1}
