# The commit log is damaged at the instant of a start, after the oracles have read the disk. The
# node recovers less than they found.
name: log_rots_as_its_node_starts
duration: 190ms
converge_within: 390s
seed_offset: 824203
cluster:
  clock_bound: 0
  nodes: 3
  keyspace: {n: 2, r: 2, w: 1, dw: 0, pr: 0, pw: 0, sloppy: false, strict: true, siblings: error}
  partitions: 2
  vnodes: 16
  request_timeout: 310ms
  gossip_interval: 480ms
  suspect_after: 2400ms
  dead_after: 400ms
  hedge_after: 5900us
  handoff_interval: 3500ms
  anti_entropy_interval: 3s
  read_repair: false
  scan: cluster
  restart_after_halt: 670ms
  store:
    sync: never
    sync_interval: 660ms
    log_segment: 64KiB
    memtable: 8
    table: 4KiB
    block: 32
    compression: none
network: {connection_timeout: 400ms, link: {latency: {low: 300us}}}
disk:
  write_latency: {low: 50us}
  sync_latency: {low: 20ms}
  unsynced: lost
  read_latency: {low: 100us}
clients:
  - {name: b, count: 1, key_prefix: "it:"}
operations:
  - {at: 100ms, client: b1, set: "it:12"}
faults:
  - {at: 170ms, kind: lose, nodes: n3}
  - {at: 170ms, kind: crash, nodes: "n1 n2 n3", for: 10ms, how: kill}
  - {at: 180ms, kind: bit_rot, nodes: n2, bits: 4}
expect: {sample_every: 28ms, activity: off}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
