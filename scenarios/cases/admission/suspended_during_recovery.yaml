# n1 is suspended while it recovers its store. It must refuse a SET that waited in its socket for
# nine seconds, and would overwrite a later, acknowledged one.
# proof: engine/node/coordinator/admission/standstill.c
# - node->phase == NODE_RECOVERING ||
name: suspended_during_recovery
seed_offset: 223803
duration: 9513ms
cluster:
  nodes: 5
  node_settings:
    - {nodes: all, rack: r1}
    - {nodes: n2, rack: r2}
    - {nodes: "n1 n3", host: h1}
    - {nodes: n2, weight: 4}
  keyspace: {n: 3, r: 1, w: 2, dw: 0, pr: 0, pw: 0, sloppy: false, strict: false}
  partitions: 1
  vnodes: 16
  request_timeout: 320ms
  gossip_interval: 160ms
  suspect_after: 350ms
  dead_after: 710ms
  reconnect_after: 310ms
  handoff_interval: 450ms
  anti_entropy_interval: 8600ms
  read_repair: true
  ask_all: true
  restart_after_halt: 120ms
  store: {sync: interval, sync_interval: 460ms, log_segment: 64KiB}
  forms_first: false
clients:
  - {name: a, count: 6, key_prefix: "fy:", keys: 20, context: fresh, half_close: true}
  - {name: b, count: 6, key_prefix: "fy:", keys: 20, context: last}
network: {connection_timeout: 1300ms}
disk: {sync_latency: {low: 3300us}, unsynced: drawn, after_sync_error: forgets}
operations:
  - {at: 22900us, client: a3, node: n1, set: "fy:0"}
  - {at: 364750us, client: b2, node: n3, read: "fy:10"}
  - {at: 364970us, client: b5, node: n5, read: "fy:10"}
  - {at: 365310us, client: a4, node: n2, put: "fy:10"}
  - {at: 367510us, client: b4, node: n1, read: "fy:10"}
  - {at: 430ms, client: a4, node: n3, put: "fy:1"}
  - {at: 430ms, client: b3, node: n4, set: "fy:11"}
  - {at: 430ms, client: b4, node: n1, put: "fy:1"}
  - {at: 750ms, client: b2, node: n2, set: "fy:0"}
  - {at: 750ms, client: b5, node: n5, put: "fy:10"}
  - {at: 750ms, client: b4, node: n1, put: "fy:12"}
  - {at: 754714us, client: b2, node: n4, put: "fy:12"}
  - {at: 794750us, client: b3, node: n3, get: "fy:0"}
  - {at: 794750us, client: a4, node: n4, read: "fy:10"}
  - {at: 794750us, client: b1, node: n5, read: "fy:12"}
  - {at: 800950us, client: a4, node: n1, get: "fy:0"}
  - {at: 800950us, client: a4, node: n2, read: "fy:10"}
  - {at: 800950us, client: a1, node: n2, read: "fy:12"}
  - {at: 874750us, client: b3, node: n1, put: "fy:10"}
  - {at: 874940us, client: b3, node: n2, read: "fy:10"}
  - {at: 1143050us, client: a2, node: n5, set: "fy:11", size: 4KiB}
  - {at: 1143320us, client: b2, node: n5, set: "fy:11"}
  - {at: 1558650us, client: b3, node: n1, put: "fy:1"}
  - {at: 1573650us, client: a4, node: n3, read: "fy:1"}
  - {at: 9253ms, client: b5, node: n5, read: "fy:12"}
  - {at: 9253098us, client: a1, node: n1, put: "fy:12"}
  - {at: 9253163us, client: b4, node: n2, put: "fy:12"}
  - {at: 9487ms, client: a6, node: n1, put: "fy:1"}
faults:
  - {at: 3900us, kind: disk_wipe, nodes: n2, for: 500ms}
  - {at: 9300us, kind: suspend, nodes: n1, for: 9500ms}
  - {at: 750950us, kind: disk_wipe, nodes: n5, for: 1030ms}
  - {at: 753050us, kind: leave, nodes: n5}
  - {at: 754750us, kind: resume, nodes: n5}
  - {at: 1550950us, kind: suspend, nodes: n5, for: 260ms}
converge_within: 696s
expect: {activity: off, marks: [pause_noticed]}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
