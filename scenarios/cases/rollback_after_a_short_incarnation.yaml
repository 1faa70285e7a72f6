# n3 acknowledges a write and is rolled back before any gossip has told of that incarnation. Its
# peers must remember it from the handshake, so that n3 learns of its loss and answers no read.
name: rollback_after_a_short_incarnation
duration: 50ms
converge_within: 516s
seed_offset: 851482
cluster:
  nodes: 3
  keyspace: {n: 2, r: 1, w: 2, dw: 1, pr: 0, pw: 0, sloppy: false, strict: true, siblings: error}
  partitions: 16
  vnodes: 4
  request_timeout: 240ms
  gossip_interval: 150ms
  suspect_after: 310ms
  dead_after: 280ms
  handoff_interval: 1200ms
  anti_entropy_interval: 5600ms
  read_repair: true
  ask_all: true
  restart_after_halt: 140ms
  store: {sync: always, sync_interval: 1s, log_segment: 16KiB, table: 32KiB, block: 512}
network: {connection_timeout: 830ms, link: {latency: {low: 300us}}}
disk:
  sync_latency: {low: 1500us}
  unsynced: drawn
  after_sync_error: forgets
  read_latency: {low: 100us}
  write_latency: {low: 50us}
clients:
  - {name: a, count: 1, key_prefix: "ln:"}
operations:
  - {at: 10ms, client: a1, put: "ln:0"}
  - {at: 49ms, client: a1, read: "ln:0"}
faults:
  - {at: 10ms, kind: pause, nodes: n1, for: 20ms}
  - {at: 10ms, kind: disk_snapshot, nodes: n3, for: 10ms}
  - {at: 37ms, kind: disk_rollback, nodes: n3, for: 1ms}
expect: {activity: off}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: restarts, at_least: 1}
