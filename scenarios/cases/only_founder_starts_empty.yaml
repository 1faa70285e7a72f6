# The only founder is wiped while it is cut off from the node that joined it. It founds a cluster of
# its own, and may read a key as absent, a known trap, but only until that node greets it.
name: only_founder_starts_empty
duration: 9s
converge_within: 276660ms
seed_offset: 1
cluster:
  nodes: 4
  founders: 1
  keyspace: {n: 2, r: 1, w: 2, dw: 0, sloppy: true, strict: true, siblings: error}
  keyspaces:
    - {name: other, prefix: "other:", n: 4, r: 2, w: 4, sloppy: true, strict: true}
  node_settings:
    - {nodes: all, datacentre: west}
    - {nodes: random, clock: {offset: -17083ms, drift_per_million: 661}}
  partitions: 8
  vnodes: 55
  request_timeout: 1603ms
  hedge_after: 0
  gossip_interval: 499ms
  suspect_after: 1154ms
  dead_after: 459ms
  reconnect_after: 333ms
  handoff_interval: 419ms
  anti_entropy_interval: 1611ms
  read_repair: true
  ask_all: true
  store:
    sync: interval
    sync_interval: 113ms
    memtable: 16KiB
    cache: 16KiB
    block: 1KiB
    log_segment: 64KiB
    log_spares: 4
    compaction_rate: 1MiB
    compression: none
network: {connection_timeout: 1789ms, link: {latency: {low: 24ms}}}
disk:
  sector: 64
  after_sync_error: shows
  read_latency: {low: 100us}
  unsynced: lost
  write_latency: {low: 50us}
  sync_latency: {low: 1ms}
clients:
  - {name: flow, count: 1, key_prefix: kf}
operations:
  - {at: 4600ms, client: flow1, put: kf56}
faults:
  - {at: 100ms, kind: join, nodes: n4}
  - {at: 4900ms, kind: disk_wipe, nodes: "n1 n2", for: 10ms}
  - {at: 4900ms, kind: partition, for: 700ms, groups: [n4, "n1 n2 n3"]}
  - {at: 5600ms, kind: audit}
  - {at: 8s, kind: audit}
expect: {activity: off}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: restarts, at_least: 1}
