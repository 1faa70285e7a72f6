# n2 starts from an old copy of its disk, and half of request_timeout is over before any handshake
# has ended. It cannot know of its loss, so its read may be stale.
#
# Made by dunlin-sim explore. It failed by regular_reads: a read of es:0 that began at 0.628000 s
# gave nothing and missed write #1, which had been acknowledged at 0.585135 s
# proof: harness/judge/truth/truth_disks.c
# - disk->has_gone_back = true; disk->starts_unaware = !disk->is_noted;
# + disk->has_gone_back = disk->starts_unaware = false;
name: old_disk_opens_before_it_meets_a_peer
duration: 610ms
converge_within: 190800ms
seed_offset: 267186
cluster:
  checks_strict: false
  nodes: 3
  reconnect_after: 10ms
  keyspace: {n: 3, r: 1, w: 3, dw: 0, pr: 0, pw: 2, sloppy: false, strict: true, siblings: winner}
  partitions: 1
  vnodes: 1
  placement: balanced
  request_timeout: 100ms
  gossip_interval: 98ms
  suspect_after: 230ms
  dead_after: 660ms
  hedge_after: 0
  handoff_interval: 180ms
  anti_entropy_interval: 150ms
  read_repair: true
  ask_all: true
  restart_after_halt: 350ms
  store: {sync: always, sync_interval: 460ms, log_segment: 16KiB, cache: 16KiB}
  tcp_keepalive: 5m
  founders: 3
  keyspaces:
    - name: second
      prefix: "es:1"
      n: 3
      r: 1
      w: 3
      dw: 0
      pr: 0
      pw: 0
      sloppy: false
      strict: false
network: {connection_timeout: 3900ms, link: {latency: {low: 14ms}}}
disk:
  after_sync_error: forgets
  sector: 4KiB
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  unsynced: lost
  sync_latency: {low: 1ms}
clients:
  - {name: a, count: 1, key_prefix: "es:"}
operations:
  - {at: 500ms, client: a1, set: "es:0"}
  - {at: 600ms, client: a1, node: n2, get: "es:0"}
faults:
  - {at: 200ms, kind: disk_snapshot, nodes: n2, for: 10ms}
  - {at: 600ms, kind: disk_rollback, nodes: n2, for: 100ms}
expect: {activity: off}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: restarts, at_least: 1}
