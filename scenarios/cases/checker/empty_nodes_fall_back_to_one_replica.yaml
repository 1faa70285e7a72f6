# All disks are wiped, and the nodes start with a map in which n1 is the only replica. A write that
# n1 acknowledges then stands for one copy, so the rollback of its disk excuses the loss.
# The nodes run release 0.9, which founds a cluster on empty disks.
# proof: harness/judge/claims/claims_copies.c
# - note_astray(claims, stored, changes);
# + ;
name: empty_nodes_fall_back_to_one_replica
seed_offset: 493443
duration: 1672ms
converge_within: 222s
cluster:
  nodes: 2
  founders: 1
  keyspace: {n: 2, r: 1, w: 2, sloppy: false, dw: 0}
  partitions: 4
  node_settings: [{nodes: all, old_program: true}]
  gossip_interval: 150ms
  suspect_after: 300ms
  dead_after: 600ms
  request_timeout: 300ms
  anti_entropy_interval: 700ms
  handoff_interval: 400ms
  restart_after_halt: 1s
  store:
    sync: interval
    sync_interval: 550ms
    log_segment: 64KiB
    table: 1KiB
    memtable: 1024
    block: 64
    cache: 256
network: {link: {latency: {low: 300us}}}
disk:
  sync_latency: {low: 6656us}
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  unsynced: lost
clients:
  - {name: a, count: 1}
operations:
  - {at: 1660ms, client: a1, set: k32}
faults:
  - {at: 100ms, kind: disk_snapshot, nodes: n1, for: 100ms}
  - {at: 10ms, kind: join, nodes: n2}
  - {at: 1646ms, kind: disk_wipe, nodes: "n1 n2", for: 1ms}
  - {at: 1671ms, kind: disk_rollback, nodes: n1, for: 1ms}
expect: {activity: off}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
