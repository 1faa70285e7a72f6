# A disk that was full for long is not written to before seconds have passed since there is space.
#
# Made by dunlin-sim shrink from scenarios/disks/disk_full.yaml, seed 1. It failed by availability:
# a write of k1 through n1, begun at 2.810513 s, failed although nothing had been wrong for 1.201 s:
# -FULL nothing was written, no space is left on the disk: of node n1
# proof: engine/store/live/trouble.c
# - bool holds_writes_up = trouble->full && kind != TROUBLE_COMPACTION;
# + bool holds_writes_up = false;
name: fault_full_asked_too_late
duration: 2810400us
converge_within: 60s
cluster:
  nodes: 1
  request_timeout: 500ms
  gossip_interval: 100ms
  suspect_after: 250ms
  store: {sync: always, log_segment: 8KiB}
  keyspace: {dw: 0}
clients:
  - {name: client, count: 1}
operations:
  - {at: 10ms, client: client1, put: k0, size: 6400}
  - {at: 10ms, client: client1, put: k0, size: 6400}
  - {at: 2810ms, client: client1, put: k1}
faults:
  - {at: 10ms, kind: disk, nodes: n1, for: 1600ms, disk: {capacity: 1KiB}}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 1ms}
  unsynced: lost
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 3}
  - {figure: disk_errors, at_least: 12}
