# The clock of n1 is behind, and it starts twice from the same copy of its disk. The two starts must
# have different incarnations, or no peer tells it that it has lost a write.
# proof: engine/node/node_start_life.c
# - last + 1 + hash_mix(node->entropy, last) % INCARNATION_STEP_MAX
# + last + 1
name: old_disk_repeats_an_incarnation
duration: 4s
cluster:
  nodes: 3
  node_settings:
    - {nodes: all, old_program: true}
    - {nodes: n3, clock: {offset: -11s}}
  keyspace: {n: 3, r: 1, w: 3, sloppy: false, dw: 0}
  partitions: 1
  gossip_interval: 3s
  suspect_after: 10s
  read_repair: false
  store: {sync: always}
clients:
  - {name: client, count: 1, keys: 1}
operations:
  - {at: 1800ms, client: client1, node: n2, set: k0, reply: ok}
  - {at: 2400ms, client: client1, node: n1, get: k0, reply: value}
faults:
  - {at: 500ms, kind: clock_step, nodes: n1, by: -1h}
  - {at: 1s, kind: disk_snapshot, nodes: n1, for: 10ms}
  - {at: 2s, kind: disk_rollback, nodes: n1, for: 10ms}
