# After a move, one node is wiped, and the others give up their logs at a bad sector. No member has
# the newest map then, so a key that has moved may read as absent.
# proof: sim/world_lend.c
# - file->bad_bytes = entry->current->bad_bytes;
# + file->bad_bytes = 0;
# unit test: world_lend_test
name: bad_sectors_take_every_map
seed_offset: 844404
duration: 10103ms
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
operations:
  - {at: 1100ms, client: a1, set: "td:0"}
faults:
  - {at: 100ms, kind: join, nodes: n4}
  - {at: 1100ms, kind: bad_sector, nodes: "n1 n2 n3 n4"}
  - {at: 3200ms, kind: disk_wipe, nodes: n3, for: 100ms}
  - {at: 3200ms, kind: crash, nodes: "n1 n2 n4", for: 100ms}
  - {at: 10100ms, kind: audit}
expect: {activity: off, marks: [own_records_damaged]}
