# Values as large as the memtable, on a slow disk: the hedged copy of one write takes a replica's
# last room, and the next write times out. The disk is overloaded, so that breaks no guarantee.
# proof: harness/judge/truth/uptime.c
# - excess >= most
# + false
name: hedged_copy_takes_the_last_room
seed_offset: 451319
duration: 300ms
converge_within: 1s
cluster:
  checks_strict: false
  nodes: 3
  node_settings:
    - {nodes: all, rack: r1}
    - {nodes: "n1 n2", host: h1}
  keyspace: {n: 3, r: 2, w: 2, dw: 1, pr: 0, pw: 0, sloppy: false, strict: true}
  partitions: 1
  vnodes: 4
  request_timeout: 350ms
  gossip_interval: 170ms
  suspect_after: 370ms
  dead_after: 1200ms
  reconnect_after: 130ms
  hedge_after: 4200us
  handoff_interval: 0
  anti_entropy_interval: 0
  read_repair: false
  restart_after_halt: 190ms
  store:
    sync: interval
    sync_interval: 540ms
    log_segment: 16KiB
    memtable: 2KiB
    table: 1KiB
    block: 256
network: {connection_timeout: 1100ms, link: {segment: 256}}
disk:
  sync_latency: {low: 33ms}
  sector: 64
  write_latency: {low: 18600us}
  read_latency: {low: 13800ns}
clients:
  - {name: a, count: 3, timeout: 2800ms, key_prefix: "kp:"}
  - {name: b, count: 5, key_prefix: "kp:", keys: 20, context: fresh}
operations:
  - {at: 0, client: b1, set: "kp:0"}
  - {at: 0, client: b2, set: "kp:1"}
  - {at: 0, client: b3, set: "kp:1"}
  - {at: 0, client: b4, set: "kp:0", size: 2048}
  - {at: 0, client: a3, node: n2, set: "kp:0", size: 100}
  - {at: 0, client: b1, node: n2, set: "kp:2", size: 4096}
  - {at: 0, client: b5, node: n2, set: "kp:1", size: 4096}
  - {at: 0, client: b2, node: n2, set: "kp:2", size: 2048}
  - {at: 0, client: a2, node: n2, set: "kp:0", size: 4096}
  - {at: 100ms, client: a1, node: n2, remove: "kp:1"}
faults:
  - {at: 100ms, kind: backup, nodes: n2}
expect: {convergence: off, activity: off}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: flushes, at_least: 1}
