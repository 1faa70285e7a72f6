# Values as large as the memtable, on a slow disk: forwarded writes wait for a flush, and are
# hedged. The second replica has no room either, and must keep what comes for the first copies.
# proof: engine/node/coordinator/coordinator_put_mint.c
# - !may_wait_for_room(node, request)
# + false
name: write_times_out_behind_flushes
seed_offset: 450813
duration: 1300ms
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
  - {at: 1s, client: b1, set: "kp:0"}
  - {at: 1s, client: b2, set: "kp:1"}
  - {at: 1s, client: b3, set: "kp:1"}
  - {at: 1s, client: b4, set: "kp:0", size: 2048}
  - {at: 1s, client: a3, node: n2, set: "kp:0", size: 100}
  - {at: 1s, client: b1, node: n2, set: "kp:2", size: 4096}
  - {at: 1s, client: b5, node: n2, set: "kp:1", size: 4096}
  - {at: 1s, client: b2, node: n2, set: "kp:2", size: 2048}
  - {at: 1s, client: a2, node: n2, set: "kp:0", size: 4096}
  - {at: 1100ms, client: a1, node: n2, remove: "kp:1"}
faults:
  - {at: 1100ms, kind: backup, nodes: n2}
expect:
  convergence: off
  activity: off
  marks: [hedged_copy_failed]
  figures: [{figure: writes_in_doubt, at_most: 0}]
reaches:
  - {figure: writes, at_least: 1}
  - {figure: flushes, at_least: 1}
