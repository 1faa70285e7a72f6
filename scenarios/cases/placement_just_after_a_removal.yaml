# The run ends while a removed node is still among the others' peers. The placement oracle took it
# for a member, and asked for a copy on its host.
name: placement_just_after_a_removal
duration: 14ms
converge_within: 198600ms
seed_offset: 139131
cluster:
  nodes: 3
  node_settings:
    - {nodes: all, rack: r1}
    - {nodes: n2, rack: r2}
    - {nodes: "n1 n3"}
    - {nodes: n1, rack: r1}
  keyspace: {n: 3, r: 1, w: 1, dw: 0, pr: 0, pw: 0, sloppy: true, strict: true}
  partitions: 8
  vnodes: 4
  placement: balanced
  request_timeout: 350ms
  gossip_interval: 86ms
  suspect_after: 340ms
  dead_after: 780ms
  handoff_interval: 200ms
  anti_entropy_interval: 310ms
  read_repair: true
  restart_after_halt: 390ms
  store: {sync: always, sync_interval: 590ms, log_segment: 64KiB, table: 8KiB}
network: {connection_timeout: 1300ms, link: {latency: {low: 70ms}}}
disk:
  unsynced: drawn
  after_sync_error: forgets
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 1ms}
clients:
  - {name: b, count: 1, key_prefix: "bl:", context: last}
operations:
  - {at: 10ms, client: b1, put: "bl:0"}
faults:
  - {at: 10ms, kind: leave, nodes: n2}
expect: {activity: off}
