# A lone founder went back to its first disk. Told so by the member that had joined, it answered
# for a round trip more, until it had the map.
# proof: harness/judge/truth/truth_copies.c
# - truth_had_old_map(history, founders, UINT64_MAX, read)
# + false
name: lone_old_disk_is_told
seed_offset: 53
duration: 5330ms
converge_within: 222s
cluster:
  nodes: 2
  founders: 1
  keyspace: {n: 1, r: 1, w: 1, dw: 0}
  partitions: 2
  gossip_interval: 150ms
  suspect_after: 300ms
  dead_after: 600ms
  request_timeout: 37500us
  anti_entropy_interval: 700ms
  handoff_interval: 400ms
  restart_after_halt: 1s
  store:
    sync: always
    log_segment: 16KiB
    compression: none
    memtable: 1024
    cache: 1024
    block: 1024
network: {link: {latency: {low: 300us}}}
disk:
  read_latency: {low: 100us}
  unsynced: lost
  write_latency: {low: 50us}
  sync_latency: {low: 1ms}
clients:
  - {name: flow, count: 1, key_prefix: kf, keys: 200}
operations:
  - {at: 200ms, client: flow1, put: kf146}
faults:
  - {at: 10ms, kind: disk_snapshot, nodes: n1, for: 10ms}
  - {at: 200ms, kind: join, nodes: n2}
  - {at: 4474000us, kind: partition, for: 956500us, groups: [n1, n2]}
  - {at: 4600ms, kind: disk_rollback, nodes: n1, for: 100ms}
  - {at: 5323ms, kind: audit}
expect: {activity: off}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
