# The power failed during a sync that took more than the oracle's fixed second.
# proof: harness/judge/truth/truth_disks.c
# - since < disk->slow_until ? 2 * disk->slow_sync :
name: power_fails_during_a_slow_sync
duration: 1264ms
converge_within: 280500ms
cluster:
  checks_strict: false
  nodes: 1
  keyspace: {n: 1, r: 1, w: 1, sloppy: false, strict: true, siblings: winner, dw: 0}
  keyspaces: []
  node_settings:
    - {nodes: all, datacentre: west}
    - {nodes: random, datacentre: east}
  partitions: 256
  vnodes: 46
  request_timeout: 261ms
  gossip_interval: 203ms
  suspect_after: 1203ms
  dead_after: 1430ms
  reconnect_after: 205ms
  handoff_interval: 1675ms
  anti_entropy_interval: 1297ms
  read_repair: false
  ask_all: true
  store:
    sync: interval
    sync_interval: 239ms
    memtable: 16KiB
    cache: 128KiB
    log_segment: 16KiB
    log_spares: 3
    filter_bits_per_key: 3
    compression: zstd
network: {connection_timeout: 2916ms, link: {latency: {low: 300us}}}
disk:
  after_sync_error: shows
  unsynced: lost
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 1ms}
clients:
  - {name: flow, count: 1, key_prefix: kf}
operations:
  - {at: 10ms, client: flow1, put: kf10}
faults:
  - {at: 100ms, kind: disk, nodes: n1, for: 500ms, disk: {sync_latency: {low: 1200ms}}}
  - {at: 1260ms, kind: crash, nodes: n1, for: 10ms, how: power}
expect: {activity: off}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: restarts, at_least: 1}
