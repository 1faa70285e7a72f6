# n5 is given up, and so removed, while n4 keeps a hint for it. The hint must not stay for ever.
#
# The bug: A node forgets the hints that it keeps for a removed member, and they stay on its disk.
# proof: engine/node/replica/replica.c
# - hints_orphan(node, member);
# + (void)hints_uncount_all(node, member);
# scenario: itself by convergence
name: hints_outlive_their_member
duration: 481130900ns
converge_within: 546s
seed_offset: 132537
cluster:
  nodes: 5
  keyspace: {n: 1, r: 1, w: 1, dw: 0, pr: 0, pw: 0, sloppy: true, strict: false}
  partitions: 8
  vnodes: 4
  request_timeout: 71ms
  gossip_interval: 140ms
  suspect_after: 550ms
  dead_after: 640ms
  reconnect_after: 98ms
  hedge_after: 0
  handoff_interval: 6100ms
  anti_entropy_interval: 660ms
  read_repair: false
  restart_after_halt: 240ms
  store: {sync: always, sync_interval: 36ms, log_segment: 16KiB, table: 32KiB, cache: 16KiB}
network: {connection_timeout: 4800ms, link: {latency: {low: 300us}}}
disk:
  write_latency: {low: 1600us}
  sync_latency: {low: 13200ns}
  read_latency: {low: 100us}
  unsynced: lost
clients:
  - {name: a, count: 6, key_prefix: "ro:", keys: 200, context: fresh, request: {dw: 1}}
  - {name: b, count: 6, key_prefix: "ro:", keys: 200, context: last}
operations:
  - {at: 284633568ns, client: a2, node: n4, delete: "ro:63"}
faults:
  - {at: 460us, kind: leave, nodes: n2}
  - {at: 67ms, kind: disk_snapshot, nodes: n5, for: 371103700ns}
  - {at: 196400us, kind: lose, nodes: "n1 n5"}
expect: {activity: off}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: hints_stored, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
