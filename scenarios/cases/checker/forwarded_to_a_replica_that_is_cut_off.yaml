# A write to all is forwarded to n2, which is cut off from n4. The only fallback is joining, and
# takes no hint, so the write is in doubt at once. Another replica could have reached all four, but
# a write with a context is handed over only once. These groups are not clean, so nothing is
# demanded.
# proof: harness/judge/truth/uptime.c
# - !uptime_are_linked(history, parties, begun)
# + worst_contact(history, node, parties, begun) != CONTACT_LINKED
name: forwarded_to_a_replica_that_is_cut_off
seed_offset: 44182
duration: 1190ms
converge_within: 258s
cluster:
  nodes: 5
  node_settings:
    - {nodes: all, datacentre: west}
    - {nodes: "n1 n3", datacentre: east}
    - {nodes: n4, step_cost: {low: 5us, high: 1900us}}
  keyspace:
    n: {east: 2, west: 2}
    r: all
    w: all
    dw: 0
    pr: 0
    pw: 0
    sloppy: true
    strict: false
  partitions: 8
  vnodes: 4
  request_timeout: 370ms
  gossip_interval: 160ms
  suspect_after: 230ms
  dead_after: 540ms
  reconnect_after: 150ms
  hedge_after: 5400us
  handoff_interval: 1300ms
  anti_entropy_interval: 1s
  read_repair: false
  restart_after_halt: 130ms
  store: {sync: interval, sync_interval: 130ms, log_segment: 16KiB, cache: 16KiB}
  founders: 4
  clock: {offset: -5s}
  step_cost: 5us
  work_cost: {entry: 0, kibibyte: 0, socket: 0}
  flow_control: false
  forms_first: false
  limits: {repair_rate: 64MiB}
network:
  datacentres:
    - {from: east, to: west, link: {latency: {low: 2ms, high: 21ms}}}
  connection_timeout: 680ms
  link: {latency: {low: 300us}}
  host_bandwidth: 0
disk:
  unsynced: drawn
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 1ms}
clients:
  - {name: flow, count: 1, key_prefix: "kp:f", context: none}
operations:
  - {at: 1170ms, client: flow1, node: n5, put: "kp:f98"}
faults:
  - {at: 100ms, kind: partition, for: 1100ms, groups: [n4, n2]}
  - {at: 500ms, kind: join, nodes: n5}
expect: {activity: off}
