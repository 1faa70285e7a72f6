# After bit rot and two clocks set back by a day, a replica still refuses reads when the oracle
# expects it to be in sync again. No write is lost.
name: read_after_rot_and_clock_steps
duration: 11388ms
converge_within: 120s
cluster:
  nodes: 5
  founders: 5
  keyspace:
    n: 3
    r: 1
    w: 2
    sloppy: true
  keyspaces: []
  node_settings: []
  partitions: 2
  request_timeout: 200ms
  gossip_interval: 83ms
  suspect_after: 275ms
  dead_after: 291ms
  reconnect_after: 198ms
  handoff_interval: 389ms
  anti_entropy_interval: 151ms
  read_repair: true
  store:
    sync: always
    memtable: 16KiB
    log_segment: 16KiB
network:
  connection_timeout: 1701ms
  link: {latency: {low: 100us, high: 4042us}}
disk:
  sync_latency: {low: 1ms, high: 15ms}
clients:
- count: 4
  node: any
  rate: 5
  timeout: 300ms
  keys: 27
  mix: {put: 3, delete: 2, read: 1}
- name: flow
  count: 4
  node: any
  distribution: fresh
  key_prefix: f
  keys: 150
  rate: 3
  timeout: 300ms
  mix: {set: 1}
- count: 2
  node: any
  rate: 15
  timeout: 300ms
  key_prefix: u
  keys: 14
  ttl: 100ms..1s
  mix: {set: 3, incr: 3, expire: 3, persist: 1, get: 1}
faults:
- {at: 253ms, for: 20ms, kind: upgrade, nodes: all}
- {at: 1584ms, kind: raise_version}
- {at: 2s, for: 917ms, kind: partition, groups: ["pick:1 pick:2", rest]}
- at: 2799ms
  for: 3519ms
  kind: partition
  groups: ["pick:2", rest]
- at: 9771ms
  kind: clock_step
  nodes: random
  by: -76814497ms
- at: 5465ms
  kind: partition
  for: 1865ms
  groups: ["random:2", rest]
- at: 8397ms
  kind: bit_rot
  nodes: random
  bits: 2
- at: 5552ms
  kind: clock_step
  nodes: random
  by: -83331120ms
expect:
  activity: measured
seed_offset: 208951
