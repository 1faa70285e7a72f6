# A replica that is asked for durability says so when the write is only written.
#
# Made by dunlin-sim shrink from scenarios/disks/durable_writes.yaml, seed 3. It failed by
# lost_writes: write #1 to one:0 was acknowledged at 0.143217 s and is gone, and nothing superseded
# it
# proof: engine/node/replica/replica_wait.c
# - void replica_acknowledge(struct node *node, const struct origin *origin, uint64_t sequence) {
# - struct acknowledgement item = {.sequence = sequence, .origin = *origin}; enqueue(node,
# - origin->durable || policy_is_always(node), &item);
# + void replica_acknowledge(struct node *node, const struct origin *origin, uint64_t sequence) {
# + struct acknowledgement item = {.sequence = sequence, .origin = *origin}; enqueue(node,
# + policy_is_always(node), &item);
# proof: engine/node/replica/replica_wait.c
# - bool is_durable = store_durable(node->store) >= item->sequence; struct peer_message reply =
# - {.kind = PEER_WRITE_REPLY,
# + bool is_durable = origin->durable; struct peer_message reply = {.kind = PEER_WRITE_REPLY,
name: durable_claimed_by_replica
duration: 160ms
converge_within: 60s
cluster: {nodes: 2, keyspace: {dw: 1}}
disk:
  unsynced: lost
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 20ms}
clients:
  - {name: one, count: 1, key_prefix: "one:"}
operations:
  - {at: 140ms, client: one1, put: "one:0"}
faults:
  - {at: 150ms, kind: crash, nodes: "n1 n2", how: power}
reaches:
  - {figure: reads, at_least: 1}
  - {figure: restarts, at_least: 2}
