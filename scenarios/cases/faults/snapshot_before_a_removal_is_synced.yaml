# The only member goes back to a disk that lacks the map which removed the other. Nothing can
# survive that, and the injector did not leave it out, because the node had known that map in
# memory.
# proof: harness/faults/injector_aftermath.c
# - removed_on_disk(injector, i)
# + injector->history->nodes_removed
name: snapshot_before_a_removal_is_synced
seed_offset: 924645
duration: 1970ms
converge_within: 192600ms
cluster:
  checks_strict: false
  nodes: 2
  keyspace: {n: 2, r: 1, w: 2, dw: 1, pr: 0, pw: 2, sloppy: true, strict: true}
  keyspaces:
    - {name: second, prefix: k1, n: 2, r: 1, w: 1, dw: 0, pr: 0, pw: 1, sloppy: true, strict: true}
  partitions: 4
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
network: {connection_timeout: 460ms, link: {latency: {low: 300us}}}
disk: {write_latency: {low: 10us, high: 13ms}, unsynced: lost}
faults:
  - {at: 10ms, kind: leave, nodes: n1}
  - {at: 1160ms, kind: disk_snapshot, nodes: n2, for: 10ms}
  - {at: 1960ms, kind: disk_rollback, nodes: n2, for: 10ms}
expect: {activity: off}
reaches:
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
