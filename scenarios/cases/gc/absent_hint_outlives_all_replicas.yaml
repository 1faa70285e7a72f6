# Both replicas had a write, and lose their disks. Only a hint on an absent member is left. It must
# bring the write back, whatever n4 knows of the partition as a replica of another keyspace.
# proof: engine/node/replica/gc/keepers.c
# - if (list->all.items[i].from <= period)
# + if (false)
# proof: case absent_member_keeps_the_last_copy
name: absent_hint_outlives_all_replicas
duration: 13557ms
converge_within: 120s
cluster:
  nodes: 4
  founders: 4
  keyspace:
    n: 2
    r: 1
    w: 1
    sloppy: true
    dw: 0
  keyspaces:
  - {name: other, prefix: k1, n: 3, r: 1, w: 1, dw: 0}
  node_settings: []
  partitions: 8
  request_timeout: 125ms
  gossip_interval: 66ms
  suspect_after: 296ms
  dead_after: 222ms
  reconnect_after: 182ms
  handoff_interval: 1701ms
  anti_entropy_interval: 289ms
  read_repair: false
  store:
    sync: interval
    memtable: 16KiB
    block: 256
    log_segment: 16KiB
  step_cost: 5us
  work_cost: {entry: 0, kibibyte: 0, socket: 0}
  flow_control: false
  forms_first: false
  limits: {repair_rate: 64MiB}
network:
  connection_timeout: 1764ms
  link: {latency: {low: 100us, high: 343us}}
  host_bandwidth: 0
disk: {}
clients:
- count: 4
  node: any
  rate: 5
  timeout: 300ms
  keys: 36
  mix: {set: 3, remove: 2, get: 1}
- name: flow
  count: 4
  node: any
  distribution: fresh
  key_prefix: f
  keys: 150
  rate: 3
  timeout: 300ms
  mix: {set: 1}
faults:
- {at: 282ms, for: 20ms, kind: upgrade, nodes: all}
- {at: 2876ms, kind: raise_version}
- {at: 5774ms, for: 20ms, kind: disk_snapshot, nodes: random}
- {at: 5746ms, kind: checkpoint, nodes: all}
- {at: 2s, for: 1145ms, kind: partition, groups: ["pick:1 pick:2", rest]}
- at: 2799ms
  for: 7641ms
  kind: partition
  groups: ["pick:2", rest]
- {at: 7s, for: 50ms, kind: disk_wipe, nodes: "pick:1"}
- {at: 7s, for: 504ms, kind: partition, groups: ["pick:1 pick:2", rest]}
- at: 1175ms
  kind: partition
  for: 1060ms
  groups: [random, rest]
- at: 7034ms
  kind: disk_wipe
  for: 50ms
  nodes: random
- at: 8224ms
  kind: clock_step
  nodes: random
  by: 91709873ms
expect:
  activity: measured
seed_offset: 35738
