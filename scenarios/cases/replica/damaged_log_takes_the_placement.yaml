# A node of a balanced cluster lost its layout to bit rot, took itself for one of the ring, and
# answered for keys that it never had.
# proof: engine/node/replica/former_layout.c
# - was_lost || (has_keys && is_damaged)
# + false
name: damaged_log_takes_the_placement
seed_offset: 786088
duration: 781ms
converge_within: 348s
cluster:
  nodes: 3
  keyspace: {n: 1, r: 1, w: 1, dw: 1, pr: 0, pw: 0, sloppy: false, strict: true}
  partitions: 4
  vnodes: 1
  placement: balanced
  request_timeout: 16250us
  gossip_interval: 58ms
  suspect_after: 200ms
  dead_after: 1s
  hedge_after: 0
  handoff_interval: 2800ms
  anti_entropy_interval: 170ms
  read_repair: true
  restart_after_halt: 1500ms
  store:
    sync: interval
    sync_interval: 1900ms
    log_segment: 16KiB
    table: 4KiB
    block: 1KiB
    memtable: 4KiB
  node_settings:
    # At version 8 the files have the bytes that the rot was drawn for.
    - {nodes: all, old_program: true}
    - {nodes: n2, clock: {offset: 8s}}
  step_cost: 5us
  work_cost: {entry: 0, kibibyte: 0, socket: 0}
  flow_control: false
  forms_first: false
  limits: {repair_rate: 64MiB}
network: {connection_timeout: 4400ms, link: {latency: {low: 5ms}}, host_bandwidth: 0}
disk:
  sync_latency: {low: 15ms}
  unsynced: drawn
  read_latency: {low: 100us}
  write_latency: {low: 50us}
clients:
  - {name: b, count: 1, key_prefix: "eb:"}
  - {name: flow, count: 1, key_prefix: "eb:f"}
operations:
  - {at: 100ms, client: b1, remove: "eb:12"}
  - {at: 100ms, client: flow1, remove: "eb:f2"}
  - {at: 100ms, client: b1, set: "eb:7", size: 419}
faults:
  - {at: 690ms, kind: crash, nodes: n2, for: 10ms, how: kill}
  - {at: 700ms, kind: bit_rot, nodes: n2, bits: 4}
  - {at: 780ms, kind: audit}
expect: {activity: off}
reaches:
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
