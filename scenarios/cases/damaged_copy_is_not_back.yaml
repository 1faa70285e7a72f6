# A write lay readable in a range that a damaged log had put in quarantine. A second look at the
# disk took it for repaired, so a later wipe was not excused.
name: damaged_copy_is_not_back
duration: 2401ms
converge_within: 618s
seed_offset: 180985
cluster:
  clock_bound: 0
  nodes: 2
  keyspace: {n: 1, r: 1, w: 1, dw: 0, pr: 0, pw: 0, sloppy: true, strict: false}
  partitions: 4
  vnodes: 1
  request_timeout: 46250us
  gossip_interval: 450ms
  suspect_after: 550ms
  dead_after: 780ms
  reconnect_after: 610ms
  hedge_after: 3200us
  handoff_interval: 7300ms
  anti_entropy_interval: 760ms
  read_repair: true
  scan: cluster
  restart_after_halt: 180ms
  store: {sync: always, sync_interval: 190ms, log_segment: 64KiB}
  limits: {key: 4096}
network: {connection_timeout: 38s, link: {latency: {low: 300us}}}
clients:
  - {name: flow, count: 1, key_prefix: "jw:f"}
operations:
  - {at: 100ms, client: flow1, set: "jw:f0"}
faults:
  - {at: 600ms, kind: bit_rot, nodes: n1, bits: 4}
  - {at: 600ms, kind: disk_wipe, nodes: marked, for: 100ms, when: {mark: write_floor_known}}
  - {at: 1100ms, kind: backup, nodes: n2}
  - {at: 2110ms, kind: crash, nodes: "n1 n2", for: 10ms, how: power}
  - {at: 2400ms, kind: audit}
expect: {sample_every: 26ms, activity: off}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  unsynced: lost
  sync_latency: {low: 1ms}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
