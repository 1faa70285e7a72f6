# A node without its layout took another node's key for its own, and the oracle believed it.
name: lost_layout_is_no_lost_key
duration: 3310ms
converge_within: 348s
seed_offset: 785909
cluster:
  nodes: 3
  keyspace: {n: 1, r: 1, w: 1, dw: 1, pr: 0, pw: 0, sloppy: false, strict: true}
  partitions: 4
  vnodes: 1
  placement: balanced
  request_timeout: 130ms
  gossip_interval: 58ms
  suspect_after: 200ms
  dead_after: 1s
  hedge_after: 0
  handoff_interval: 2800ms
  anti_entropy_interval: 170ms
  read_repair: true
  scan: cluster
  dbsize: cluster
  restart_after_halt: 1500ms
  store:
    sync: interval
    sync_interval: 950ms
    log_segment: 16KiB
    table: 4KiB
    block: 1KiB
    memtable: 1024
  node_settings:
    - {nodes: n2, clock: {offset: 19s}}
network: {connection_timeout: 4400ms, link: {latency: {low: 300us}}}
disk:
  unsynced: drawn
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 1ms}
clients:
  - {name: a, count: 1, key_prefix: "eb:"}
  - {name: flow, count: 1, key_prefix: "eb:f"}
operations:
  - {at: 100ms, client: a1, set: "eb:3"}
  - {at: 100ms, client: flow1, set: "eb:f6"}
faults:
  - {at: 100ms, kind: bit_rot, nodes: n2, bits: 4}
  - {at: 3300ms, kind: crash, nodes: n2, for: 100ms, how: kill}
  - {at: 3300ms, kind: reweigh, nodes: n2}
expect: {activity: off}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
