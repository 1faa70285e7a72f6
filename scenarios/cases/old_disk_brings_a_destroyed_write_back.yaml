# Both replicas of a write are wiped, and the watermark passes it. When an old disk brings it back,
# nobody can tell it from a deleted value, which must not return. So its loss stays excused.
name: old_disk_brings_a_destroyed_write_back
duration: 1782154467ns
converge_within: 432s
seed_offset: 238528
cluster:
  nodes: 4
  keyspace: {n: 2, r: 1, w: 2, dw: 0, pr: 0, pw: 0, sloppy: false, strict: false}
  partitions: 2
  vnodes: 1
  request_timeout: 200ms
  gossip_interval: 56ms
  suspect_after: 270ms
  dead_after: 1s
  hedge_after: 0
  handoff_interval: 4200ms
  anti_entropy_interval: 130ms
  read_repair: true
  restart_after_halt: 150ms
  store: {sync: interval, sync_interval: 1100ms, log_segment: 64KiB, compression: none}
  founders: 3
network: {connection_timeout: 4900ms, link: {latency: {low: 300us}}}
disk:
  unsynced: lost
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 20ms}
clients:
  - {name: a, count: 3, timeout: 1300ms, key_prefix: "ds:", keys: 20, context: last}
  - {name: b, count: 3, key_prefix: "ds:", keys: 20, context: none}
operations:
  - {at: 2825us, client: a3, node: n3, set: "ds:12", size: 400}
  - {at: 5459560ns, client: b2, node: n2, remove: "ds:2"}
faults:
  - {at: 1175537688ns, kind: disk_snapshot, nodes: n2, for: 26ms}
  - {at: 1206000189ns, kind: disk_wipe, nodes: "n2 n3", for: 23673828ns}
  - {at: 1771001829ns, kind: disk_rollback, nodes: n2, for: 6310414ns}
expect: {sample_every: 33ms, activity: off}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: restarts, at_least: 1}
