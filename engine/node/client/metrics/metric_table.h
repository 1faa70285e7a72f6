/* metric_table: every value that a node shows, a row each. The rows make INFO, /metrics, the table
 * in docs/reference/metrics.md, which `dunlin metrics` prints, and the tools' `struct node_info`.
 *
 *     X(field of INFO, "name for Prometheus", value, help)
 *
 * Either name may be empty. A name that ends in _total is a counter, and labels follow in braces.
 * The value is one of
 *
 *     NODE(f) STORE(f) CONFIG(f)    a field of node_figures, store_figures or node_config
 *     BUDGET(f) HOST(f)             a field of the memory budget, or of host_report
 *     MICROSECONDS(f)               a field of host_report, shown in seconds
 *     NUMBER(x) TEXT(x) BYTES(x)    an expression over `from`, a struct metric_sources
 *     FLAG(x, yes, no)              one of two words
 *     BY(name)                      what metric_write_name() writes, see metric_values.h
 *
 * A released field or metric keeps its name and its meaning.
 */
#ifndef DUNLIN_NODE_METRIC_TABLE_H
#define DUNLIN_NODE_METRIC_TABLE_H

/* Title, rows, and whether INFO without arguments shows the section. */
#define METRIC_SECTIONS(X)                                                                         \
    X("Server", SERVER_METRICS, true)                                                              \
    X("Clients", CLIENTS_METRICS, true)                                                            \
    X("Memory", MEMORY_METRICS, true)                                                              \
    X("Persistence", PERSISTENCE_METRICS, true)                                                    \
    X("Stats", STATS_METRICS, true)                                                                \
    X("Replication", REPLICATION_METRICS, true)                                                    \
    X("CPU", CPU_METRICS, true)                                                                    \
    X("Commandstats", COMMANDSTATS_METRICS, false)                                                 \
    X("Errorstats", ERRORSTATS_METRICS, true)                                                      \
    X("Latencystats", LATENCYSTATS_METRICS, false)                                                 \
    X("Cluster", CLUSTER_METRICS, true)                                                            \
    X("Keyspace", KEYSPACE_METRICS, true)

/* The only row of a node that is starting or stopping. */
#define READY_METRIC(X)                                                                            \
    X(serves_clients, "dunlin_ready", BY(ready), "Whether clients should be sent to this node.")

#define SERVER_METRICS(X)                                                                          \
    X(redis_version, "", TEXT("7.0.0"), "The Redis release that clients may assume.")              \
    X(redis_mode, "", TEXT(redis_mode_name(from->config->redis_mode)),                             \
      "The setting; `both` shows as standalone.")                                                  \
    X(server_name, "", TEXT("dunlin"), "Always dunlin.")                                           \
    X(dunlin_version, "dunlin_node_info{cluster,node,version}", BY(release),                       \
      "The release. INFO adds dunlin_commit and the version of each format.")                      \
    X(arch_bits, "", NUMBER(sizeof(void *) * 8), "The size of an address.")                        \
    X(node_name, "", BYTES(from->config->name), "The member's name.")                              \
    X(run_id, "", BY(run_id), "Changes with each start.")                                          \
    X(tcp_port, "", BY(port), "The port for clients.")                                             \
    X(server_time_usec, "", NUMBER(from->wall_milliseconds * 1000), "The time of day.")            \
    X(uptime_in_seconds, "dunlin_uptime_seconds", NUMBER(from->uptime_seconds),                    \
      "Time since the start.")                                                                     \
    X(uptime_in_days, "", NUMBER(from->uptime_seconds / DAY_SECONDS), "The same in days.")         \
    X(certificate_days_left, "dunlin_certificate_expiry_seconds", BY(certificate),                 \
      "Time until the TLS certificate or its authority ends; negative afterwards, and absent "     \
      "without TLS.")                                                                              \
    X(authority_days_left, "dunlin_authority_expiry_seconds", BY(authority),                       \
      "The same for the authority alone.")                                                         \
    X(tls_handshakes, "dunlin_tls_handshakes_total", HOST(tls_handshakes),                         \
      "TLS handshakes that have succeeded, with clients and peers.")                               \
    X(tls_handshakes_failed, "dunlin_tls_handshakes_failed_total", HOST(tls_handshakes_failed),    \
      "Those that have failed, also because only one side has TLS.")                               \
    X(tls_plain_peer_links, "dunlin_tls_plain_peer_links", HOST(plain_peer_links),                 \
      "Links with peers that are in plain text.")                                                  \
    X(tls_plain_client_links, "dunlin_tls_plain_client_links", HOST(plain_client_links),           \
      "Client connections that are in plain text.")                                                \
    X(reload_failed, "dunlin_reload_failed", HOST(reload_failed),                                  \
      "1 when the last reload has failed, so that the old settings are in force.")

#define CLIENTS_METRICS(X)                                                                         \
    X(connected_clients, "dunlin_connected_clients", NODE(clients), "Open client connections.")    \
    X(maxclients, "dunlin_connected_clients_limit", CONFIG(clients_max), "Their limit.")           \
    X(rejected_connections, "dunlin_rejected_connections_total", NODE(clients_refused),            \
      "Connections refused at that limit.")                                                        \
    X(, "dunlin_reserved_clients", NODE(reserve_used),                                             \
      "Connections beyond that limit, in the [reserve](resources.md#the-operators-reserve).")      \
    X(, "dunlin_reserved_clients_limit", NODE(reserve_size), "The size of that reserve.")          \
    X(pubsub_clients, "dunlin_sentinel_subscribers", BY(subscribers),                              \
      "Connections that listen to [Sentinel events](../failover.md).")                             \
    X(sentinel_switches, "dunlin_sentinel_switches_total", NODE(sentinel_switches),                \
      "Times that this node has changed which node it names to Sentinel clients.")                 \
    X(closed_connections, "dunlin_connections_closed_total{reason}", BY(closed_connections),       \
      "Connections that this node has closed, by [reason](../monitoring.md#closed-connections).")  \
    X(blocked_clients, "dunlin_blocked_clients", BY(blocked_clients),                              \
      "Clients that wait for memory.")                                                             \
    X(waiting_clients, "dunlin_waiting_clients", NODE(clients_waiting),                            \
      "Clients that wait for admission.")                                                          \
    X(requests_under_way, "dunlin_requests_in_flight", NODE(requests_under_way),                   \
      "Reads and writes that this node coordinates now.")                                          \
    X(requests_max, "dunlin_requests_in_flight_limit", CONFIG(requests_max), "Their limit.")

#define MEMORY_METRICS(X)                                                                          \
    X(used_memory, "dunlin_memory_bytes", NUMBER(budget_used(from->budget) + from->store_bytes),   \
      "Memory of clients, peers, memtable and cache.")                                             \
    X(number_of_cached_scripts, "", NUMBER(node_scripts(from->engine)->scripts.count),             \
      "Scripts in this node's cache.")                                                             \
    X(used_memory_peak, "", NUMBER(from->budget->used_most + from->store_bytes),                   \
      "The same with the peak for clients and peers.")                                             \
    X(used_memory_rss, "dunlin_resident_memory_bytes", HOST(resident_bytes),                       \
      "Resident memory of the process.")                                                           \
    X(clients_memory, "dunlin_client_memory_bytes", NUMBER(budget_used(from->budget)),             \
      "Memory that counts against limits.memory.")                                                 \
    X(clients_memory_max, "dunlin_client_memory_limit_bytes", BUDGET(bytes_max), "limits.memory.") \
    X(clients_memory_peak, "", BUDGET(used_most), "The peak of clients_memory.")                   \
    X(clients_memory_input, "",                                                                    \
      NUMBER(from->budget->rooms[BUDGET_INPUT].taken + from->budget->pieces +                      \
             from->budget->queued),                                                                \
      "Its part for arriving requests.")                                                           \
    X(clients_memory_small_operations, "", BUDGET(rooms[BUDGET_SMALL].taken),                      \
      "Its part for small operations.")                                                            \
    X(clients_memory_large_operations, "",                                                         \
      NUMBER(from->budget->rooms[BUDGET_WRITES].taken + from->budget->rooms[BUDGET_LARGE].taken),  \
      "Its part for large operations.")                                                            \
    X(clients_memory_answered_operations, "", BUDGET(tails),                                       \
      "Its part for answered operations that wait for their last replicas.")                       \
    X(clients_memory_replies, "", BUDGET(replies), "Its part for replies.")                        \
    X(clients_memory_peers, "", BUDGET(peers), "Its part for other nodes.")                        \
    X(memtable_bytes, "dunlin_memtable_bytes", STORE(memtable_bytes), "Size of the memtable.")     \
    X(memtable_bytes_max, "", CONFIG(store.memtable_bytes), "Its limit.")                          \
    X(frozen_memtables, "dunlin_frozen_memtables", STORE(frozen_count),                            \
      "Memtables that wait for their flush.")                                                      \
    X(frozen_memtable_bytes, "dunlin_frozen_memtable_bytes", STORE(frozen_bytes),                  \
      "Size of the memtables that wait for their flush.")                                          \
    X(block_cache_bytes, "dunlin_block_cache_bytes", STORE(cache_bytes),                           \
      "Size of the block cache.")                                                                  \
    X(block_cache_bytes_max, "", CONFIG(store.cache_bytes), "Its limit.")                          \
    X(row_cache_bytes, "dunlin_row_cache_bytes",                                                   \
      NUMBER(store_row_figures(node_store(from->engine)).bytes),                                   \
      "Size of the row cache, which shares that limit.")                                           \
    X(maxmemory, "dunlin_memory_limit_bytes",                                                      \
      NUMBER(from->budget->bytes_max + from->config->store.memtable_bytes +                        \
             from->config->store.cache_bytes),                                                     \
      "The limits of clients, memtable and cache together.")                                       \
    X(maxmemory_policy, "", TEXT("noeviction"), "No key is ever evicted.")

#define PERSISTENCE_METRICS(X)                                                                     \
    X(loading, "", NUMBER(node_phase(from->engine) != NODE_SERVING),                               \
      "1 while the node starts or stops.")                                                         \
    X(aof_enabled, "", NUMBER(1), "Always 1: there is a commit log.")                              \
    X(aof_rewrite_in_progress, "", NUMBER(0), "Always 0.")                                         \
    X(store_can_flush, "dunlin_store_can_flush",                                                   \
      NUMBER(store_can_flush(node_store(from->engine))),                                           \
      "0 while the disk is stalled or has no reserve left. Backups then do without the node.")     \
    X(store_state, "dunlin_store_state{state}", BY(store_state),                                   \
      "The disk's state: ok, troubled, full, stalled, recovering or failed.")                      \
    X(store_problem, "", BYTES(store_problem(node_store(from->engine))),                           \
      "The last disk error; empty when all is well.")                                              \
    X(store_disk_errors, "dunlin_disk_errors_total", STORE(disk_errors),                           \
      "Disk operations that failed and were retried.")                                             \
    X(disk_free_bytes, "dunlin_disk_free_bytes", BY(disk_free),                                    \
      "Free space on the data directory's disk.")                                                  \
    X(disk_reserve_bytes, "dunlin_disk_reserve_bytes", CONFIG(disk_reserve_bytes),                 \
      "limits.disk_reserve.")                                                                      \
    X(log_restarts, "dunlin_log_restarts_total", STORE(log_restarts),                              \
      "Recoveries from a failed commit log.")                                                      \
    X(log_bytes_written, "dunlin_log_written_bytes_total", STORE(log_bytes_written),               \
      "Bytes written to the commit log.")                                                          \
    X(log_syncs, "dunlin_log_syncs_total", STORE(log_syncs), "Syncs of the commit log.")           \
    X(damages, "dunlin_damages", STORE(damages), "Corrupt ranges that are not repaired yet.")      \
    X(damages_found, "dunlin_damages_found_total", STORE(damages_found), "Corrupt ranges found.")  \
    X(damages_healed, "dunlin_damages_healed_total", STORE(damages_healed),                        \
      "Corrupt ranges repaired.")                                                                  \
    X(damages_beyond_healing, "dunlin_damages_beyond_healing", NODE(damages_beyond_healing),       \
      "Corrupt ranges that no other replica has.")                                                 \
    X(partitions_with_holes, "dunlin_partitions_with_holes", NODE(partitions_with_holes),          \
      "Partitions in which this node may lack writes that it has acknowledged.")                   \
    X(partitions_with_losses, "dunlin_partitions_with_losses", NODE(partitions_with_losses),       \
      "Partitions in which too many replicas have lost the same data.")                            \
    X(blocks_unreadable, "dunlin_blocks_unreadable", NODE(blocks_unreadable),                      \
      "Blocks that the disk fails to read, and that are tried again.")                             \
    X(blocks_bad, "dunlin_blocks_bad", NODE(blocks_bad),                                           \
      "Those that keep failing on a working disk, and that other replicas cannot replace.")        \
    X(values_set_aside, "dunlin_values_set_aside", NODE(values_set_aside),                         \
      "Old values that were taken for deleted, and can be brought back.")                          \
    X(values_not_set_aside, "dunlin_values_not_set_aside_total", NODE(values_not_set_aside),       \
      "Old values that were taken for deleted, and found no room.")                                \
    X(tree_mismatches, "dunlin_tree_mismatches_total", NODE(tree_mismatches),                      \
      "Partitions whose Merkle tree did not match their data, and was rebuilt.")                   \
    X(scrubs, "dunlin_scrubs_total", NODE(scrubs),                                                 \
      "Completed checks of all Merkle trees against the data.")                                    \
    X(partitions_to_scrub, "dunlin_partitions_to_scrub", NODE(partitions_to_scrub),                \
      "Partitions that the running scrub has yet to check.")                                       \
    X(partitions_not_held, "dunlin_partitions_not_in_sync", NODE(partitions_not_held),             \
      "Partitions for which this node's reads do not count yet.")                                  \
    X(reads_wait_for, "", BY(read_obstacle),                                                       \
      "With whom this node must compare before all its reads count, and why.")                     \
    X(partitions_to_compare, "dunlin_partitions_to_compare", NODE(partitions_to_compare),          \
      "Partitions that need anti-entropy before keyspaces can change.")                            \
    X(filled_percent, "", NUMBER(filling_progress(from->engine).percent),                          \
      "Progress of streaming to this node.")                                                       \
    X(partitions_to_stream, "dunlin_partitions_to_stream",                                         \
      NUMBER(filling_progress(from->engine).partitions_left),                                      \
      "Partitions whose keys have yet to be streamed to this node.")                               \
    X(filled_in_seconds, "dunlin_streaming_left_seconds",                                          \
      NUMBER(filling_progress(from->engine).seconds_left),                                         \
      "Estimated time until streaming to this node ends.")                                         \
    X(partitions_recounted, "dunlin_partitions_recounted_total", NODE(partitions_recounted),       \
      "Merkle trees rebuilt by a scan.")                                                           \
    X(partitions_to_convert, "dunlin_partitions_to_convert", NODE(partitions_to_convert),          \
      "Partitions that may still have an older release's format.")                                 \
    X(objects_unreadable, "dunlin_objects_unreadable_total", NODE(objects_unreadable),             \
      "Times that a stored object could not be decoded; 0 on a healthy node.")                     \
    X(flushes, "dunlin_flushes_total", STORE(flushes), "Memtables written to SSTables.")           \
    X(compactions, "dunlin_compactions_total", STORE(compactions), "Compactions.")                 \
    X(compaction_bytes, "dunlin_compaction_bytes_total", STORE(worked_bytes),                      \
      "Bytes that flushes and compactions have read and written.")                                 \
    X(levels, "dunlin_levels", STORE(level_count), "Levels of the LSM tree.")                      \
    X(tables, "dunlin_tables", STORE(table_count), "SSTables.")                                    \
    X(table_bytes, "dunlin_table_bytes", STORE(table_bytes), "Size of all SSTables.")              \
    X(table_garbage_bytes, "dunlin_table_garbage_bytes",                                           \
      NUMBER(store_garbage_bytes(node_store(from->engine))),                                       \
      "Its part that is overwritten, deleted, expired or moved away, as an estimate.")             \
    X(table_scattered_bytes, "dunlin_table_scattered_bytes",                                       \
      NUMBER(store_scattered_bytes(node_store(from->engine))),                                     \
      "Its part in large values that are not yet gathered by partition.")                          \
    X(table_bytes_written, "dunlin_table_written_bytes_total", STORE(table_bytes_written),         \
      "Bytes written to SSTables.")                                                                \
    X(rdb_bgsave_in_progress, "dunlin_checkpoint_in_progress", NODE(checkpoint_is_made),           \
      "1 while a checkpoint is being made.")                                                       \
    X(rdb_last_save_time, "dunlin_checkpoint_timestamp_seconds",                                   \
      NUMBER(from->node.checkpoint_at / 1000),                                                     \
      "When this process completed its last checkpoint; 0: never.")                                \
    X(rdb_last_bgsave_status, "", FLAG(from->node.checkpoint_failed, "err", "ok"),                 \
      "Whether the last checkpoint succeeded: ok or err.")                                         \
    X(checkpoints, "dunlin_checkpoints", NUMBER(store_checkpoint_count(node_store(from->engine))), \
      "Checkpoints on disk.")                                                                      \
    X(checkpoints_made, "dunlin_checkpoints_made_total", STORE(checkpoints),                       \
      "Checkpoints completed.")                                                                    \
    X(checkpoints_failed, "dunlin_checkpoints_failed_total", STORE(checkpoint_failures),           \
      "Checkpoints that failed.")                                                                  \
    X(, "dunlin_backlog_ratio{group}", BY(backlogs),                                               \
      "How far this background work is behind. From 1, writers are slowed.")                       \
    X(, "dunlin_background_work_bytes_total{group}", BY(background_work),                          \
      "Its work so far: bytes, and 1 KiB for each lookup and write.")                              \
    X(backlog_permille, "", BY(largest_backlog), "The largest of these backlogs.")                 \
    X(bulk_rate, "dunlin_bulk_rate_bytes_per_second", BY(bulk_rate),                               \
      "The rate that requests leave to streams, backups, gathering and scrubs.")                   \
    X(writes_delayed, "dunlin_writes_delayed_total", BY(writes_delayed),                           \
      "Times that a write waited for expiry or tombstone GC.")                                     \
    X(write_stalls, "dunlin_write_stalls_total", STORE(stalls),                                    \
      "Writes that had to wait for a flush or a compaction.")                                      \
    X(write_pressure, "dunlin_write_pressure_permille",                                            \
      NUMBER(store_write_pressure(node_store(from->engine))),                                      \
      "How hard writes are slowed for flush and compaction, from 0 to 1000.")                      \
    X(writes_refused_for_space, "dunlin_writes_refused_for_space_total", STORE(refusals),          \
      "Writes that a full disk refused.")

#define STATS_METRICS(X)                                                                           \
    X(total_connections_received, "dunlin_connections_total", NODE(clients_accepted),              \
      "Client connections accepted.")                                                              \
    X(total_commands_processed, "", NUMBER(from->node.reads + from->node.writes),                  \
      "The sum of reads and writes.")                                                              \
    X(keyspace_hits, "dunlin_keyspace_hits_total", NUMBER(from->commands->hits),                   \
      "Keys that reads through this node have found, outside transactions and scripts.")           \
    X(keyspace_misses, "dunlin_keyspace_misses_total", NUMBER(from->commands->misses),             \
      "Keys that those reads have not found.")                                                     \
    X(total_error_replies, "dunlin_error_replies_total", BY(error_replies),                        \
      "Error replies of any kind.")                                                                \
    X(failed_logins, "dunlin_failed_logins_total", BY(failed_logins),                              \
      "Logins with a wrong user or password.")                                                     \
    X(slow_commands, "dunlin_slow_commands_total", NUMBER(from->commands->slowlog.next_id),        \
      "Commands that entered the slow log.")                                                       \
    X(reads, "dunlin_reads_total", NODE(reads), "Reads of a key that this node coordinated.")      \
    X(writes, "dunlin_writes_total", NODE(writes), "Writes of a key that this node coordinated.")  \
    X(reads_failed, "dunlin_reads_failed_total", NODE(reads_failed),                               \
      "Reads that ended in an error.")                                                             \
    X(writes_failed, "dunlin_writes_failed_total", NODE(writes_failed),                            \
      "Writes that ended in an error and wrote nothing.")                                          \
    X(writes_in_doubt, "dunlin_writes_in_doubt_total", NODE(writes_in_doubt),                      \
      "Writes that may or may not have happened.")                                                 \
    X(flush_keys_spared, "dunlin_flush_keys_spared_total", NODE(flush_keys_spared),                \
      "Keys that FLUSHDB or FLUSHALL has left, because they were written after it began.")         \
    X(flushes_incomplete, "dunlin_flushes_incomplete_total", NODE(flushes_incomplete),             \
      "Those commands that may have left older keys, also after their client had gone.")           \
    X(overload_refusals, "dunlin_overload_refusals_total", NODE(overload_refusals),                \
      "Requests refused because this node or a needed replica was overloaded.")                    \
    X(consensus_rounds, "dunlin_consensus_rounds_total", NODE(consensus_rounds),                   \
      "Rounds of consensus that this node began as the owner of a key.")                           \
    X(consensus_ballots_lost, "dunlin_consensus_ballots_lost_total", NODE(consensus_ballots_lost), \
      "Those rounds that ended because a replica knew a greater ballot.")                          \
    X(consensus_updates_in_doubt, "dunlin_consensus_updates_in_doubt_total",                       \
      NODE(consensus_updates_in_doubt),                                                            \
      "Updates that this node proposed, and that may or may not have been chosen.")                \
    X(consensus_writes_merged, "dunlin_consensus_writes_merged_total",                             \
      NODE(consensus_writes_merged),                                                               \
      "Pipelined writes of one key that this node sent as part of one update.")                    \
    X(scripts_stopped, "dunlin_scripts_stopped_total", NODE(scripts_stopped),                      \
      "Scripts that a limit of work or memory stopped on this node.")                              \
    X(siblings_created, "dunlin_siblings_created_total", NODE(siblings_created),                   \
      "Concurrent values that became siblings.")                                                   \
    X(block_cache_hits, "dunlin_block_cache_hits_total", STORE(cache_hits),                        \
      "Blocks found in the cache.")                                                                \
    X(block_cache_misses, "dunlin_block_cache_misses_total", STORE(cache_misses),                  \
      "Blocks not found in the cache.")                                                            \
    X(row_cache_hits, "dunlin_row_cache_hits_total",                                               \
      NUMBER(store_row_figures(node_store(from->engine)).hits),                                    \
      "Lookups for clients that the row cache answered.")                                          \
    X(row_cache_misses, "dunlin_row_cache_misses_total",                                           \
      NUMBER(store_row_figures(node_store(from->engine)).misses), "Those that it did not.")        \
    X(filter_skips, "dunlin_filter_skips_total", STORE(filter_skips),                              \
      "Lookups that a Bloom filter saved.")                                                        \
    X(blocks_read, "dunlin_blocks_read_total", STORE(blocks_read), "Blocks read from disk.")

#define REPLICATION_METRICS(X)                                                                     \
    X(role, "", TEXT(from->is_replica ? "slave" : "master"),                                       \
      "As in `ROLE`: master, or slave while the node is cut off.")                                 \
    X(master_host, "", OF_REPLICA(BYTES(from->master.host)), "Only then: the node to use.")        \
    X(master_port, "", OF_REPLICA(NUMBER(from->master.port)), "Its port.")                         \
    X(connected_slaves, "", NUMBER(0), "Always 0.")                                                \
    X(read_repairs, "dunlin_read_repairs_total", NODE(read_repairs), "Read repairs.")              \
    X(hints_pending, "dunlin_hints_pending", NODE(hints_pending),                                  \
      "Hints that this node keeps for others.")                                                    \
    X(hint_bytes, "dunlin_hint_bytes", NODE(hint_bytes),                                           \
      "Size of the hints that this node keeps.")                                                   \
    X(hint_bytes_max, "dunlin_hint_limit_bytes", CONFIG(hint_bytes_max), "limits.hints.")          \
    X(handoff_is_off, "",                                                                          \
      NUMBER(node_configuration(from->engine)->handoff_interval.nanoseconds == 0),                 \
      "1 with `handoff_interval: 0`.")                                                             \
    X(anti_entropy_is_off, "",                                                                     \
      NUMBER(node_configuration(from->engine)->anti_entropy_interval.nanoseconds == 0),            \
      "1 with `anti_entropy_interval: 0`.")                                                        \
    X(hints_stored, "dunlin_hints_stored_total", NODE(hints_stored), "Hints stored.")              \
    X(hints_delivered, "dunlin_hints_delivered_total", NODE(hints_delivered), "Hints delivered.")  \
    X(hints_transferred, "dunlin_hints_transferred_total", NODE(hints_transferred),                \
      "Hints copied to a member with room, so that a move can finish.")                            \
    X(tree_exchanges, "dunlin_repair_sessions_total", NODE(tree_exchanges),                        \
      "Anti-entropy sessions.")                                                                    \
    X(tree_timeouts, "dunlin_repair_timeouts_total", NODE(tree_timeouts),                          \
      "Anti-entropy sessions that were given up because they did not advance.")                    \
    X(trees_to_repair, "dunlin_repair_trees_left", NODE(trees_to_repair),                          \
      "Merkle trees that sessions older than five seconds have yet to finish.")                    \
    X(leaves_to_repair, "dunlin_repair_leaves_left", NODE(leaves_to_repair),                       \
      "Leaves of those trees that are known to differ.")                                           \
    X(tree_keys_synced, "dunlin_repair_keys_total", NODE(tree_keys_synced),                        \
      "Keys that anti-entropy repaired.")                                                          \
    X(tree_bytes, "dunlin_repair_sent_bytes_total", NODE(tree_bytes),                              \
      "Bytes of anti-entropy messages sent.")                                                      \
    X(tree_data_bytes, "dunlin_repair_data_bytes_total", NODE(tree_data_bytes),                    \
      "Bytes of keys and objects that this node's sessions moved.")                                \
    X(tombstones, "dunlin_tombstones", NODE(tombstones), "Tombstones that wait for GC.")           \
    X(tombstones_removed, "dunlin_tombstones_removed_total", NODE(tombstones_removed),             \
      "Tombstones collected.")                                                                     \
    X(horizon_age_seconds, "dunlin_tombstone_gc_age_seconds", BY(watermark_age),                   \
      "Age of the GC watermark, which moves only while a tombstone or expired key waits.")         \
    X(horizon_waits_for, "dunlin_tombstone_gc_blocked{reason}", BY(watermark_obstacle),            \
      "What holds the GC watermark back, if anything does.")                                       \
    X(expired_keys, "dunlin_expired_keys_total", BY(expired_keys),                                 \
      "Expired keys removed from this replica.")                                                   \
    X(expired_values_shed, "dunlin_expired_values_shed_total", BY(values_shed),                    \
      "Expired keys that lost their values while a full disk or a dead member delayed removal.")   \
    X(expiry_lag_seconds, "dunlin_expiry_lag_seconds", BY(expiry_lag),                             \
      "How long the oldest expired key has been waiting for its removal.")                         \
    X(expiry_waits_for, "dunlin_expiry_blocked{reason}", BY(expiry_obstacle),                      \
      "What keeps expired keys from being removed, if anything does.")                             \
    X(disk_growth_bytes, "dunlin_disk_growth_bytes_per_second", BY(disk_growth),                   \
      "How much the data grows in a second while expired keys are kept; else absent.")             \
    X(disk_lasts_seconds, "dunlin_disk_lasts_seconds", BY(disk_lasts),                             \
      "How long the disk has room for writes at that rate.")                                       \
    X(write_floor_valid, "dunlin_write_floor_valid", NODE(floor_is_valid),                         \
      "0 while a new, restored or damaged node is unconfirmed, and refuses keys.")                 \
    X(founding_warning, "dunlin_awaits_founding", BY(founding_warning),                            \
      "Set while this node has no data and no founding mark, and has met no member with either.")  \
    X(placement_warning, "dunlin_placement_lost", BY(placement_warning),                           \
      "Set while this node has lost its cluster's placement, and has met no member that has it.")  \
    X(clock_warning, "dunlin_clock_wrong", BY(clock_warning),                                      \
      "Set when this node's clock is far from those of most members.")                             \
    X(clock_problem, "dunlin_clock_alone", BY(clock_problem),                                      \
      "Set while this node serves no keys, because its clock agrees with no other.")               \
    X(clock_refusals, "dunlin_clock_refusals_total", NODE(clock_refusals),                         \
      "Operations of clients that it has refused for that reason.")                                \
    X(, "dunlin_clock_offset_seconds{member}", BY(clock_offsets),                                  \
      "How far the member's clock is ahead of this node's, less the network delay.")

#define CPU_METRICS(X)                                                                             \
    X(used_cpu_sys, "dunlin_cpu_system_seconds_total", MICROSECONDS(process.system_microseconds),  \
      "Processor time of the process in the kernel.")                                              \
    X(used_cpu_user, "dunlin_cpu_user_seconds_total", MICROSECONDS(process.user_microseconds),     \
      "Processor time of the process outside the kernel.")                                         \
    X(used_cpu_sys_children, "", TEXT("0.000000"), "A node has no child processes.")               \
    X(used_cpu_user_children, "", TEXT("0.000000"), "The same.")                                   \
    X(used_cpu_sys_main_thread, "dunlin_main_thread_system_seconds_total",                         \
      MICROSECONDS(main_thread.system_microseconds),                                               \
      "Processor time of the event loop in the kernel.")                                           \
    X(used_cpu_user_main_thread, "dunlin_main_thread_user_seconds_total",                          \
      MICROSECONDS(main_thread.user_microseconds),                                                 \
      "Processor time of the event loop outside the kernel.")

#define COMMANDSTATS_METRICS(X)                                                                    \
    X(cmdstat_COMMAND, "", BY(command_calls),                                                      \
      "Its calls, usec, usec_per_call, rejected_calls and failed_calls.")                          \
    X(, "dunlin_command_errors_total{command,error}", BY(command_errors),                          \
      "Error replies by command and first word.")                                                  \
    X(, "dunlin_commands_unsupported_total{command}", BY(lacks),                                   \
      "Requests for what Dunlin lacks. Names that it does not know count as other.")

#define ERRORSTATS_METRICS(X)                                                                      \
    X(errorstat_ERROR, "", BY(error_kinds), "The count of error replies with this first word.")

#define LATENCYSTATS_METRICS(X)                                                                    \
    X(latency_percentiles_usec_COMMAND, "", BY(latency_percentiles),                               \
      "Its p50, p99 and p99.9 since the start, less than 10 % too high.")                          \
    X(, "dunlin_command_duration_seconds{command,le}", BY(latency_histograms),                     \
      "Histogram of the time from parsing a command to its reply.")

#define CLUSTER_METRICS(X)                                                                         \
    X(cluster_enabled, "", NUMBER(from->config->redis_mode != REDIS_MODE_STANDALONE),              \
      "1, or 0 with `redis_mode: standalone`.")                                                    \
    X(cluster_id, "", BY(cluster_id), "The cluster's identity; empty while it has none.")          \
    X(cluster_version, "dunlin_cluster_version", NUMBER(node_cluster_version(from->engine)),       \
      "The version that the cluster uses; 0 until a new node has found it out.")                   \
    X(cluster_version_supported, "dunlin_cluster_version_supported", CONFIG(protocol_newest),      \
      "The newest that this node's program speaks.")                                               \
    READY_METRIC(X)                                                                                \
    X(not_ready_reason, "", BYTES(buffer_bytes(&from->why_not_ready)),                             \
      "Why it cannot, as /ready says it.")                                                         \
    X(settings_problem, "dunlin_settings_differ", BY(settings_problem),                            \
      "Set when a member's settings do not match this node's.")                                    \
    X(settings_outvoted, "dunlin_settings_outvoted", NODE(is_outvoted),                            \
      "1 while this node refuses clients because its settings differ.")                            \
    X(differing_settings, "dunlin_member_setting_differs{member,setting}", BY(differing_settings), \
      "Other settings in which a linked member differs from this node.")                           \
    X(members, "dunlin_members", NUMBER(members_count(from->engine)), "Members of the cluster.")   \
    X(members_up, "dunlin_members_up", BY(members_up),                                             \
      "Members that this node reaches, itself included.")                                          \
    X(members_down, "dunlin_members_down", BY(members_down),                                       \
      "Members that this node does not reach.")                                                    \
    X(memberN, "dunlin_member_up{member}", BY(members),                                            \
      "Whether this node reaches the member. INFO has its gossip status and name.")                \
    X(, "dunlin_member_slow{member}", BY(member_slow),                                             \
      "Whether updates pass the member over, because its answers stay late.")                      \
    X(is_slow, "", BY(is_slow), "1 while updates pass this node over.")                            \
    X(, "dunlin_member_hints{member}", BY(member_hints),                                           \
      "Hints that this node keeps for the member.")                                                \
    X(, "dunlin_may_fail{keyspace,prefix,database,operation,unit}", BY(margins),                   \
      "How many more may fail before some key loses its quorum; -1: it is lost already.")          \
    X(partitions, "dunlin_partitions", NUMBER(node_ring(from->engine)->partition_count),           \
      "Partitions of the ring.")                                                                   \
    X(keys_held, "dunlin_keys", BY(keys_held), "Keys of which this node has a replica.")           \
    X(incarnation, "", NODE(incarnation), "Rises with each start.")                                \
    X(actor, "", BY(actor), "Who this node is in version vectors.")                                \
    X(map_version, "dunlin_map_version", NUMBER(node_map_version(from->engine)),                   \
      "The version of the cluster map that this node uses.")                                       \
    X(move_waits_for, "", BY(move_obstacle),                                                       \
      "What this node has yet to do before moving partitions can go on.")                          \
    X(move_waits_for_lost_keys, "", NUMBER(only_copy_blocks_move(from->engine)),                   \
      "1 if that needs an operator.")                                                              \
    X(move_phase_waits_for, "", BY(phase_obstacle),                                                \
      "The first member that holds up the present phase of a move, by gossip, and why.")           \
    X(auto_commit_waits_for, "", BY(plan_obstacle),                                                \
      "Why the cluster has not committed its plan by itself. The map's first member knows best.")  \
    X(map_life, "", NODE(map_life),                                                                \
      "Tells this data directory from the member's earlier ones in votes on the map.")             \
    X(map_voters, "", NODE(map_voters),                                                            \
      "Members that vote on the map; 0 before its first change.")                                  \
    X(map_voter, "", NODE(is_voter), "1 if this node is among them.")                              \
    X(map_outlived, "", NODE(is_outlived),                                                         \
      "1 if its vote belongs to a data directory that it has lost.")                               \
    X(default_n, "", NUMBER(from->keyspace->n), "Replicas in the default keyspace.")               \
    X(default_r, "", NUMBER(from->keyspace->r), "Its read quorum.")                                \
    X(default_w, "", NUMBER(from->keyspace->w), "Its write quorum.")

#define KEYSPACE_METRICS(X)                                                                        \
    X(db0, "", BY(listed_keys),                                                                    \
      "This node's share of the keys; absent without any. Its expires and avg_ttl are 0. "         \
      "It counts all databases, except in `INFO keyspace`.")

#endif
