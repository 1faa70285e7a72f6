# Below cluster version 13, a volume that returns is a disk that has silently gone back. n1 forgets
# a promise, so a delete gets the ballot of an earlier round, and is undone. The checker must take
# an equal ballot for too low, as it does a lower one.
# proof: harness/judge/claims/claims_copies.c
# - || key->reach_of == NULL
# +
name: volume_forgets_a_promise_at_version_12
duration: 10409333935ns
converge_within: 120s
cluster:
  keyspace: {n: 3, r: 2, w: 2, sloppy: false}
  keyspaces:
    - {name: locks, prefix: "lock:", linearizable: true}
    - {name: other, prefix: "other:", n: 2, r: 1, w: 2}
  partitions: 8
  request_timeout: 6250us
  gossip_interval: 100ms
  suspect_after: 200ms
  dead_after: 200ms
  handoff_interval: 500ms
  anti_entropy_interval: 1314ms
  restart_after_halt: 200ms
  nodes: 3
  node_settings:
    - {nodes: all, old_program: true}
  store: {compression: none, memtable: 256, cache: 256, block: 256, log_segment: 256KiB}
clients:
  - {name: locker, count: 1, in_flight: 4096, timeout: 700ms, key_prefix: "lock:", keys: 6}
operations:
  - {at: 3146754913ns, client: locker1, node: n3, set: "lock:5", size: 25600}
  - {at: 4628004160ns, client: locker1, node: n1, set: "lock:5", size: 25600}
  - {at: 4659166536ns, client: locker1, node: n1, setnx: "lock:5", size: 25600}
  - {at: 4856510923ns, client: locker1, node: n3, set: "lock:5", size: 25600}
  - {at: 5838656879ns, client: locker1, node: n3, set: "lock:5", size: 25600}
  - {at: 5857434105ns, client: locker1, node: n1, setnx: "lock:5", size: 25600}
  - {at: 6670821070ns, client: locker1, node: n1, get: "lock:5"}
  - {at: 7017913356ns, client: locker1, node: n3, remove: "lock:5"}
  - {at: 7403890307ns, client: locker1, node: n2, get: "lock:5"}
faults:
  - {at: 1000000001ns, kind: disk_wipe, nodes: "n1 n3", for: 150us}
  - {at: 1124198526ns, kind: await_health, for: 3748374127ns}
  - {at: 2856434833ns, kind: disk_wipe, nodes: n1, for: 153599470ns}
  - {at: 3336698585ns, kind: disk_absent, nodes: n1, for: 567545031ns}
  - {at: 3504243615ns, kind: crash, nodes: n3, for: 400000002ns, how: kill}
  - {at: 3904243617ns, kind: crash, nodes: n2, for: 399453405ns, how: kill}
expect:
  margins: checked
  activity: off
network: {link: {latency: {low: 220us}}}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 1ms}
  unsynced: lost
