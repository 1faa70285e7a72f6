# n2 chooses the map that removes n1, and its disk is slow to sync it. n1 dials anew meanwhile. It
# must not get that map and exit, because n2 then loses power and waits for n1 again.
# proof: engine/node/peers/greeting.c
# - is_ours && node->map_durable >= node->map
# + is_ours
name: removal_told_in_a_handshake_before_its_sync
seed_offset: 924648
duration: 1901ms
converge_within: 192600ms
cluster:
  checks_strict: false
  nodes: 3
  keyspace: {n: 2, r: 1, w: 2, dw: 1, pr: 0, pw: 2, sloppy: true, strict: true}
  keyspaces:
    - {name: second, prefix: k1, n: 2, r: 1, w: 1, dw: 0, pr: 0, pw: 1, sloppy: true, strict: true}
  partitions: 16
  vnodes: 16
  placement: ring
  request_timeout: 220ms
  gossip_interval: 150ms
  suspect_after: 210ms
  dead_after: 2400ms
  handoff_interval: 110ms
  anti_entropy_interval: 210ms
  read_repair: false
  restart_after_halt: 100ms
  store: {sync: interval, sync_interval: 1s, log_segment: 16KiB, memtable: 8KiB}
  founders: 2
network: {connection_timeout: 460ms, link: {latency: {low: 300us}}}
disk: {write_latency: {low: 10us, high: 13ms}, unsynced: lost, sync_latency: {low: 1760ns}}
faults:
  - {at: 10ms, kind: leave, nodes: n1}
  - {at: 1155ms, kind: disk_snapshot, nodes: n2, for: 1ms}
  - {at: 1750ms, kind: cut, from: "n2 n1 n3", to: n2}
  - {at: 1766ms, kind: disk, nodes: n2, for: 94ms, disk: {sync_latency: {low: 850ms}}}
  - {at: 1900ms, kind: disk_rollback, nodes: n2, for: 100ms}
expect: {activity: off}
reaches:
  - {figure: restarts, at_least: 1}
