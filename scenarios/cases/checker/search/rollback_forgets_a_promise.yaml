# A disk that is rolled back forgets a promise, so a delete gets the ballot of an earlier round, and
# is undone. The checker must take an equal ballot for too low, as it does a lower one.
# proof: harness/judge/claims/claims_copies.c
# - || key->reach_of == NULL
# +
name: rollback_forgets_a_promise
duration: 7435033743ns
converge_within: 120s
seed_offset: 247141
cluster:
  node_settings: [{nodes: all, old_program: true}]
  keyspace: {n: 3, r: 2, w: 2, sloppy: false, dw: 0}
  keyspaces:
    - {name: locks, prefix: "lock:", linearizable: true}
    - {name: other, prefix: "other:", n: 2, r: 1, w: 2, dw: 0}
  partitions: 8
  request_timeout: 18750us
  gossip_interval: 100ms
  suspect_after: 600000us
  dead_after: 200ms
  handoff_interval: 500ms
  anti_entropy_interval: 1314ms
  restart_after_halt: 200ms
  nodes: 3
  store: {compression: none, memtable: 256, cache: 256, block: 256, log_segment: 256KiB}
network: {link: {latency: {low: 220us}}}
disk:
  write_latency: {low: 35us}
  sync_latency: {low: 1ms}
  unsynced: lost
  read_latency: {low: 420us}
clients:
  - {name: locker, count: 1, in_flight: 4096, timeout: 700ms, key_prefix: "lock:", keys: 6}
operations:
  - {at: 5839756879ns, client: locker1, node: n3, set: "lock:5", size: 25600}
  - {at: 6671921070ns, client: locker1, node: n2, get: "lock:5"}
  - {at: 7019097356ns, client: locker1, node: n3, remove: "lock:5"}
  - {at: 7404990307ns, client: locker1, node: n2, get: "lock:5"}
faults:
  - {at: 1058ms, kind: disk_wipe, nodes: "n1 n3", for: 150us}
  - {at: 1124198526ns, kind: await_health, for: 3749ms}
  - {at: 3336698585ns, kind: disk_snapshot, nodes: n1, for: 1ms}
  - {at: 3504243615ns, kind: crash, nodes: n3, for: 400000002ns, how: kill}
  - {at: 3904243616ns, kind: disk_rollback, nodes: n1, for: 1ms}
  - {at: 3904243617ns, kind: crash, nodes: n2, for: 399453405ns, how: kill}
expect:
  margins: checked
  activity: off
  marks: [siblings_merged, value_table_dropped]
reaches:
  - {figure: writes, at_least: 2}
  - {figure: reads, at_least: 2}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 6}
