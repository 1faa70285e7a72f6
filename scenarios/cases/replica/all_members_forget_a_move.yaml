# Every member loses the maps of a finished move. n4 must not drop the last copy of a write by the
# older map.
# proof: engine/node/replica/duty.c
# - && !node->replica->loss.incomplete.doubts_map
# +
# unit test: only_copy_test
name: all_members_forget_a_move
seed_offset: 844396
duration: 3263100us
converge_within: 408s
cluster:
  nodes: 4
  keyspace: {n: 2, r: 2, w: 2, dw: 0, pr: 0, pw: 0, sloppy: true, strict: false}
  partitions: 2
  vnodes: 4
  request_timeout: 1s
  gossip_interval: 425ms
  suspect_after: 1150ms
  dead_after: 1s
  reconnect_after: 90ms
  handoff_interval: 3800ms
  anti_entropy_interval: 700ms
  read_repair: false
  restart_after_halt: 800ms
  store: {sync: interval, sync_interval: 1s, log_segment: 64KiB, table: 8KiB, compression: none}
  limits: {row_cache: 100}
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
  sync_latency: {low: 1ms}
  read_latency: {low: 100us}
clients:
  - {name: a, count: 1, key_prefix: "td:"}
  - {name: b, count: 1, key_prefix: "td:"}
operations:
  - {at: 100ms, client: b1, set: "td:0", size: 1600}
  - {at: 120ms, client: a1, set: "td:0", size: 1600}
faults:
  - {at: 100ms, kind: join, nodes: n4}
  - {at: 1100ms, kind: bad_sector, nodes: "n1 n2 n3 n4"}
  - {at: 3260ms, kind: disk_wipe, nodes: n3, for: 10ms}
  - {at: 3260ms, kind: crash, nodes: "n1 n2 n4", for: 10ms}
expect: {activity: off, marks: [gc_knowledge_unsynced, gc_knowledge_raised, loss_accepted]}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
  - {figure: disk_errors, at_least: 1}
