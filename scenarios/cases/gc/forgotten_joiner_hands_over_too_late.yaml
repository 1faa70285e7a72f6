# Every member loses the map in which n4 has joined, and the operator accepts the reported loss. n4
# still has the write, but hands it over only when it joins again. It must promise nothing until
# then, or the GC watermark passes the write, and the replicas set it aside.
# proof: engine/node/replica/gc/horizon_progress.c
# - if (leftovers_may_be_last_copies(node))
# + if (false)
name: forgotten_joiner_hands_over_too_late
duration: 15700ms
converge_within: 408s
seed_offset: 1217171
cluster:
  nodes: 4
  keyspace: {n: 2, r: 2, w: 2, dw: 0, pr: 0, pw: 0, sloppy: true, strict: false}
  partitions: 2
  vnodes: 4
  request_timeout: 250ms
  gossip_interval: 425ms
  suspect_after: 1150ms
  dead_after: 1s
  reconnect_after: 90ms
  handoff_interval: 3800ms
  anti_entropy_interval: 700ms
  read_repair: false
  restart_after_halt: 800ms
  store: {sync: interval, sync_interval: 2s, log_segment: 64KiB, table: 8KiB, compression: none}
  node_settings:
    - {nodes: n2, disk: {sync_latency: {low: 32ms}}}
  hedge_after: 225ms
  auto_commit_after: 3850ms
  founders: 3
network: {connection_timeout: 9s, link: {latency: {low: 300us}}}
disk:
  unsynced: lost
  after_sync_error: forgets
  write_latency: {low: 2400ns}
  sync_latency: {low: 281600ns}
  read_latency: {low: 12800ns}
clients:
  - {name: a, count: 1, key_prefix: "td:"}
  - {name: flow, count: 4, key_prefix: "td:f", keys: 12}
operations:
  - {at: 1600ms, client: a1, node: n3, set: "td:0", size: 3200}
faults:
  - {at: 100ms, kind: join, nodes: n4}
  - {at: 1600ms, kind: bad_sector, nodes: "n1 n2 n3 n4"}
  - {at: 2800ms, kind: crash, nodes: "n1 n2 n4", for: 100ms}
  - {at: 2800ms, kind: disk_wipe, nodes: n3, for: 100ms}
expect: {activity: off}
