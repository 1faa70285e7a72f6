# A strict read meets a write that is logged but not synced, and then all nodes lose power. With
# sync: always the read must wait for the sync, or the next read goes back (linearizability).
#
# The bug: A strict read returns a write that a power loss can take from all replicas.
# proof: engine/node/replica/replica_wait.c
# - return keyspace->strict && (policy_is_always(node) || keyspace->dw >= keyspace->w);
# + return keyspace->n == 0 && (policy_is_always(node) || keyspace->dw >= keyspace->w);
# scenario: itself by linearizability
name: strict_read_of_an_unsynced_write
duration: 1100ms
cluster:
  node_settings: [{nodes: all, old_program: true}]
  nodes: 3
  keyspace: {n: 3, r: 2, w: 2, dw: 2, sloppy: false, strict: true}
  partitions: 1
  store: {sync: always, log_segment: 16KiB}
network: {link: {latency: {low: 300us}}}
disk: {unsynced: lost, sync_latency: {low: 20ms}, write_latency: {low: 50us}}
clients:
  - {name: b, count: 3, context: none}
operations:
  - {at: 500ms, client: b1, node: n2, set: k0}
  - {at: 900ms, client: b1, node: n2, set: k1}
  - {at: 903ms, client: b3, node: n1, get: k1}
  - {at: 1000ms, client: b2, node: n1, get: k1}
faults:
  - {at: 910ms, kind: crash, nodes: all, for: 1ms, how: power}
expect: {activity: off}
