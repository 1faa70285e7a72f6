# All members are restored or wiped, so the cluster draws a new identity. Then n2 is rolled back to
# a disk with the former one, and n1, which is wiped again, takes that identity from n2. The cluster
# converges only if the operator empties both at once.
# proof: harness/faults/injector_identity.c
# - known != NULL && known->is_on_old_disk
# + false
name: rollback_to_the_former_cluster
duration: 5951653us
converge_within: 5m
seed_offset: 170105
cluster:
  checks_strict: false
  nodes: 3
  keyspace: {n: 3, r: 2, w: 2, dw: 0, pr: 0, pw: 0, sloppy: false, strict: true, siblings: winner}
  partitions: 1
  vnodes: 16
  request_timeout: 200ms
  gossip_interval: 170ms
  suspect_after: 200ms
  dead_after: 370ms
  hedge_after: 0
  handoff_interval: 2s
  anti_entropy_interval: 310ms
  read_repair: false
  restart_after_halt: 100ms
  store: {sync: interval, sync_interval: 480ms, log_segment: 16KiB, memtable: 16KiB, cache: 128KiB}
network: {connection_timeout: 12s}
disk: {unsynced: lost, after_sync_error: shows}
clients:
  - {name: b, count: 1, key_prefix: "fp:", keys: 20, context: last}
operations:
  - {at: 4132550us, client: b1, node: n2, set: "fp:16", size: 100}
faults:
  - {at: 200ms, kind: clock_step, nodes: n3, by: -44000000000ms}
  - {at: 200ms, kind: disk_swap, nodes: "n1 n3", for: 1500011us, when: {mark: started_empty}}
  - {at: 1469ms, kind: checkpoint, nodes: n3}
  - {at: 1675ms, kind: disk_snapshot, nodes: n2, for: 9800us}
  - {at: 3203450us, kind: clock_step, nodes: "n1 n2 n3", by: 1500ms}
  - {at: 3393450us, kind: disk_wipe, nodes: "n1 n2", for: 738ms}
  - {at: 3394210us, kind: restore, nodes: n3, for: 190ms}
  - {at: 3423450us, kind: clock_step, nodes: "n1 n3", by: -7400000000ms}
  - {at: 5308273us, kind: clock_step, nodes: "n1 n2 n3", by: -34ms}
  - {at: 5310773us, kind: disk_rollback, nodes: n2, for: 600us}
  - {at: 5311403us, kind: disk_wipe, nodes: n1, for: 329400us}
expect: {sample_every: 27ms, activity: off}
reaches:
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
