# A client closes 11 ms after its SET, which counts as a half-close, so n3 may repeat the write. A
# later pause of n3 must not make the oracles take the write for ended at the close.
# proof: harness/judge/truth/history_departures.c
# - max_u64(paused_at,
# + max_u64(0,
name: half_closed_write_before_a_pause
duration: 367ms
converge_within: 1s
seed_offset: 568949
cluster:
  nodes: 3
  keyspace:
    n: 3
    r: 2
    w: 2
    dw: 0
    pr: 0
    pw: 1
    sloppy: false
    strict: false
    atomicity: best_effort
  partitions: 8
  vnodes: 4
  request_timeout: 300ms
  gossip_interval: 190ms
  suspect_after: 360ms
  dead_after: 200ms
  reconnect_after: 310ms
  hedge_after: 3700us
  handoff_interval: 0
  anti_entropy_interval: 0
  read_repair: false
  restart_after_halt: 1200ms
  store: {sync: never, sync_interval: 280ms, log_segment: 64KiB, table: 32KiB, cache: 16KiB}
  limits: {slowlog: 64}
  node_settings:
    - {nodes: n2, clock: {offset: -8s}}
  flow_control: false
network: {connection_timeout: 640ms, link: {latency: {low: 300us}}}
disk:
  unsynced: lost
  sector: 64
  after_sync_error: forgets
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 1ms}
clients:
  - {name: b, count: 1, timeout: 12ms, key_prefix: "kr:"}
operations:
  - {at: 10ms, client: b1, node: n3, reset: "kr:1"}
  - {at: 30ms, client: b1, remove: "kr:1"}
faults:
  - {at: 8ms, kind: partition, for: 33ms, groups: ["n1 n2", n3]}
  - {at: 42ms, kind: pause, nodes: "n2 n3", for: 317ms}
  - {at: 100ms, kind: audit}
expect:
  sample_every: 57ms
  convergence: off
  activity: off
  marks: [read_of_unlogged, write_repeated]
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
