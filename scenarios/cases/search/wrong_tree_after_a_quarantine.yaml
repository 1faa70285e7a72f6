# A key outlives a quarantine, and is then lost silently. The ledger must record that loss, as it
# does without the quarantine, because a read of this one replica misses the key (regular_reads).
name: wrong_tree_after_a_quarantine
duration: 3738ms
converge_within: 223200ms
seed_offset: 4412
cluster:
  nodes: 2
  keyspace: {n: 2, r: 1, w: 2, dw: 0, pr: 1, pw: 0, sloppy: false, strict: true}
  partitions: 1
  vnodes: 4
  request_timeout: 400ms
  gossip_interval: 112ms
  suspect_after: 320ms
  dead_after: 700ms
  reconnect_after: 144ms
  handoff_interval: 720ms
  anti_entropy_interval: 640ms
  read_repair: false
  scan: cluster
  dbsize: cluster
  restart_after_halt: 240ms
  store:
    sync: always
    sync_interval: 200ms
    log_segment: 16KiB
    memtable: 512
    table: 4KiB
    block: 64
    cache: 256
    compression: none
  hedge_after: 11ms
  scrub_interval: 1540ms
network: {connection_timeout: 2s, link: {latency: {low: 6800us}}}
clients:
  - {name: b, count: 1, key_prefix: "ux:"}
  - {name: side, count: 1, key_prefix: side}
  - {name: walker, count: 1}
operations:
  - {at: 2770ms, client: b1, set: "ux:0", size: 3200}
  - {at: 2780ms, client: side1, node: n1, set: side12}
  - {at: 3600ms, client: walker1, keys: k0}
faults:
  - {at: 2803ms, kind: bit_rot, nodes: n1, files: table, bits: 8}
  - {at: 3600ms, kind: wrong_tree, nodes: n1, for: 100ms}
expect:
  progress_suffices: true
  activity: off
  marks: [read_waits_for_store, session_voided, peer_restart_voids_sessions]
disk: {write_latency: {low: 6960ns}, read_latency: {low: 100us}, sync_latency: {low: 1ms}}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: flushes, at_least: 1}
