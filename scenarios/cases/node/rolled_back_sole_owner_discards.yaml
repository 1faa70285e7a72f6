# n1 is put back to a disk from before n2 joined. By that map it is the only replica, so its copy
# counts and it knows all writes. It must give that up when it learns of the move that it has
# missed, or it reads k3 as absent, and may discard as deleted what n2 has.
#
# The bug: A node that has missed a move keeps its copy in sync, and what it knew by its old map.
# --- a/engine/node/holdings.c +++ b/engine/node/holdings.c @@ -147,8 +147,6 @@ static void
# follow(struct node *node, const struct map_contents *map, uint64_t f bool missed = owned &&
# has_missed_move(&was, &set, map->is_joint); MARK_IF(node, missed || (owned && !stayed),
# OWNERSHIP_INTERRUPTED); trust_replicas_changed(trust, partition, stayed); - if (missed) -
# replica_note_loss(node, LOSS_MISSED_MOVE, partition); if (replica_incomplete(node)->is_restored)
# miss_keys_beyond_backup(node, partition, was.owned); changes->has_any = true;
# proof: engine/node/holdings.c
# - if (missed) replica_note_loss(node, LOSS_MISSED_MOVE, partition);
# scenario: itself by figures watermark regular_reads
name: rolled_back_sole_owner_discards
duration: 8233025839ns
converge_within: 222s
seed_offset: 493439
cluster:
  node_settings: [{nodes: all, old_program: true}]
  nodes: 2
  founders: 1
  keyspace: {n: 2, r: 1, w: 2, sloppy: false, dw: 0}
  partitions: 4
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
clients:
  - {name: a, count: 2}
operations:
  - {at: 4857872398ns, client: a1, node: n2, delete: k96}
  - {at: 4860175839ns, client: a1, node: n2, put: k3, size: 30}
  - {at: 6900ms, client: a2, node: n1, get: k3}
faults:
  - {at: 475000016ns, kind: disk_snapshot, nodes: n1, for: 50us}
  - {at: 3675050016ns, kind: join, nodes: n2}
  - {at: 6627325839ns, kind: disk_rollback, nodes: n1, for: 5700us}
expect:
  activity: off
  figures: [{figure: stale_reads_excused, at_most: 0}]
network: {link: {latency: {low: 520us}}}
disk:
  sync_latency: {low: 6656us}
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  unsynced: lost
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
