/* figures: what a run measured, by name, as whole numbers.
 *
 *     figures[FIGURE_OPERATIONS] += 1;
 *     printf("%s=%" PRIu64, figure_name(FIGURE_OPERATIONS), figures[FIGURE_OPERATIONS]);
 *
 * A scenario sets limits on figures by these names; docs/reference/simulator_metrics.md says what
 * each means. A new row also needs its samples in run_samples.c, and a row in every_demand_test.py.
 */
#ifndef DUNLIN_HARNESS_FIGURES_H
#define DUNLIN_HARNESS_FIGURES_H

#include "sim/base/meter.h"

#include <stdint.h>

/* X(enumerator, name). The first part is counted per group of clients too. */
#define FIGURES(X)                                                                                 \
    X(OPERATIONS, operations)                                                                      \
    X(READS, reads)                                                                                \
    X(WRITES, writes)                                                                              \
    X(READS_FAILED, reads_failed)                                                                  \
    X(WRITES_REFUSED, writes_refused)                                                              \
    X(WRITES_IN_DOUBT, writes_in_doubt)                                                            \
    X(WRITES_DECLINED, writes_declined)                                                            \
    X(AVAILABILITY_PERMILLE, availability_permille)                                                \
    X(AVAILABILITY_IN_FAULTS_PERMILLE, availability_in_faults_permille)                            \
    X(FAILURES_WHEN_CALM, failures_when_calm)                                                      \
    X(FAILURES_AT_RUNNING_NODES, failures_at_running_nodes)                                        \
    X(STALE_READS, stale_reads)                                                                    \
    X(STALENESS_MILLISECONDS_MAX, staleness_milliseconds_max)                                      \
    X(STALENESS_VERSIONS_MAX, staleness_versions_max)                                              \
    X(READ_YOUR_WRITES_BROKEN, read_your_writes_broken)                                            \
    X(MONOTONIC_READS_BROKEN, monotonic_reads_broken)                                              \
    X(MONOTONIC_WRITES_BROKEN, monotonic_writes_broken)                                            \
    X(WRITES_FOLLOW_READS_BROKEN, writes_follow_reads_broken)                                      \
    X(SIBLINGS_MAX, siblings_max)                                                                  \
    X(READ_MICROSECONDS_P50, read_microseconds_p50)                                                \
    X(READ_MICROSECONDS_P99, read_microseconds_p99)                                                \
    X(WRITE_MICROSECONDS_P50, write_microseconds_p50)                                              \
    X(WRITE_MICROSECONDS_P99, write_microseconds_p99)                                              \
    X(READ_ATTEMPT_MICROSECONDS_P99, read_attempt_microseconds_p99)                                \
    X(WRITE_ATTEMPT_MICROSECONDS_P99, write_attempt_microseconds_p99)                              \
    X(ATTEMPTS_SUCCEEDED_PERMILLE, attempts_succeeded_permille)                                    \
    X(REQUESTS_DUE, requests_due)                                                                  \
    X(REQUESTS_UNANSWERED, requests_unanswered)                                                    \
    X(REQUESTS_UNSENT, requests_unsent)                                                            \
    X(ANSWERED_PERMILLE, answered_permille)                                                        \
    X(RATE_REACHED_PERMILLE, rate_reached_permille)                                                \
    X(OUTAGE_MILLISECONDS_MAX, outage_milliseconds_max)                                            \
    X(READ_MICROSECONDS_P999, read_microseconds_p999)                                              \
    X(READ_MICROSECONDS_MAX, read_microseconds_max)                                                \
    X(WRITE_MICROSECONDS_P999, write_microseconds_p999)                                            \
    X(WRITE_MICROSECONDS_MAX, write_microseconds_max)                                              \
    X(UPDATES_DISCARDED, updates_discarded)                                                        \
    X(CART_ITEMS_ADDED, cart_items_added)                                                          \
    X(CART_ITEMS_MISSING, cart_items_missing)                                                      \
    X(RATE_LIMIT_ADMITTED, rate_limit_admitted)                                                    \
    X(RATE_LIMIT_OVERSHOOT_MAX, rate_limit_overshoot_max)                                          \
    X(LOCKS_GRANTED, locks_granted)                                                                \
    X(LOCKS_HELD_TWICE, locks_held_twice)                                                          \
    X(SESSION_CHECKS, session_checks)                                                              \
    X(SESSIONS_ENDED_EARLY, sessions_ended_early)                                                  \
    X(KEYS, keys)                                                                                  \
    X(KEYS_STORED, keys_stored)                                                                    \
    X(READS_EMPTY, reads_empty)                                                                    \
    X(INCREMENTS_RESENT, increments_resent)                                                        \
    X(SETTINGS_WITHOUT_EFFECT, settings_without_effect)                                            \
    X(SIBLINGS_AT_END_MAX, siblings_at_end_max)                                                    \
    X(KEYS_LINEARIZABLE, keys_linearizable)                                                        \
    X(KEYS_NOT_LINEARIZABLE, keys_not_linearizable)                                                \
    X(REQUESTS_WITH_QUORUM, requests_with_quorum)                                                  \
    X(REQUESTS_JUDGED, requests_judged)                                                            \
    X(READS_AFTER_WRITES, reads_after_writes)                                                      \
    X(READS_JUDGED, reads_judged)                                                                  \
    X(KEYS_SCANNED, keys_scanned)                                                                  \
    X(KEYS_SCANNED_JUDGED, keys_scanned_judged)                                                    \
    X(STRICT_KEYS, strict_keys)                                                                    \
    X(STRICT_KEYS_JUDGED, strict_keys_judged)                                                      \
    X(STRICT_OPERATIONS, strict_operations)                                                        \
    X(STRICT_OPERATIONS_JUDGED, strict_operations_judged)                                          \
    X(UNJUDGED_OTHER_MODE, unjudged_other_mode)                                                    \
    X(UNJUDGED_SILENT_LOSS, unjudged_silent_loss)                                                  \
    X(UNJUDGED_QUORUM_LOST, unjudged_quorum_lost)                                                  \
    X(UNJUDGED_OVERRULED, unjudged_overruled)                                                      \
    X(UNJUDGED_OTHER_COMMAND, unjudged_other_command)                                              \
    X(UNJUDGED_OVERLAP, unjudged_overlap)                                                          \
    X(SERIAL_REPLIES, serial_replies)                                                              \
    X(SERIAL_REPLIES_JUDGED, serial_replies_judged)                                                \
    X(REPLIES_FOR_MODEL, replies_for_model)                                                        \
    X(REPLIES_MODELLED, replies_modelled)                                                          \
    X(UPDATES_APPLIED, updates_applied)                                                            \
    X(SHARES_MAX, shares_max)                                                                      \
    X(SHARES_AT_END_MAX, shares_at_end_max)                                                        \
    X(EXPIRED_REMOVED, expired_removed)                                                            \
    X(VALUES_AT_END, values_at_end)                                                                \
    X(VALUES_UNGUARDED, values_unguarded)                                                          \
    X(WRITES_LOST, writes_lost)                                                                    \
    X(WRITES_LOST_EXCUSED, writes_lost_excused)                                                    \
    X(WRITES_LOST_UNSYNCED, writes_lost_unsynced)                                                  \
    X(DELETES_LOST_EXCUSED, deletes_lost_excused)                                                  \
    X(STALE_READS_EXCUSED, stale_reads_excused)                                                    \
    X(SEARCHES_GIVEN_UP, searches_given_up)                                                        \
    X(REQUESTS_ON_DEAD_CONNECTIONS, requests_on_dead_connections)                                  \
    X(FAULTS_WITHOUT_EFFECT, faults_without_effect)                                                \
    X(REPLICA_SAMPLES, replica_samples)                                                            \
    X(OPERATIONS_IN_FAULTS, operations_in_faults)                                                  \
    X(STOP_MILLISECONDS_MAX, stop_milliseconds_max)                                                \
    X(FAULTS, faults)                                                                              \
    X(CONVERGED_AFTER_MILLISECONDS, converged_after_milliseconds)                                  \
    X(MOVE_MILLISECONDS_MAX, move_milliseconds_max)                                                \
    X(HINTS_STORED, hints_stored)                                                                  \
    X(HINTS_DELIVERED, hints_delivered)                                                            \
    X(READ_REPAIRS, read_repairs)                                                                  \
    X(TREE_EXCHANGES, tree_exchanges)                                                              \
    X(TREE_KEYS_SYNCED, tree_keys_synced)                                                          \
    X(TREE_BYTES, tree_bytes)                                                                      \
    X(TREE_DATA_BYTES, tree_data_bytes)                                                            \
    X(TREE_BYTES_PER_KEY, tree_bytes_per_key)                                                      \
    X(TOMBSTONES_REMOVED, tombstones_removed)                                                      \
    X(DEAD_KEYS_MAX, dead_keys_max)                                                                \
    X(FLUSHES, flushes)                                                                            \
    X(COMPACTIONS, compactions)                                                                    \
    X(STEP_MICROSECONDS_MAX, step_microseconds_max)                                                \
    X(DISK_BYTES_MAX, disk_bytes_max)                                                              \
    X(PROCESSOR_BUSY_PERMILLE_MAX, processor_busy_permille_max)                                    \
    X(DISK_BUSY_PERMILLE_MAX, disk_busy_permille_max)                                              \
    X(NETWORK_BUSY_PERMILLE_MAX, network_busy_permille_max)                                        \
    X(PROCESSOR_SATURATED_MILLISECONDS_MAX, processor_saturated_milliseconds_max)                  \
    X(DISK_SATURATED_MILLISECONDS_MAX, disk_saturated_milliseconds_max)                            \
    X(NETWORK_SATURATED_MILLISECONDS_MAX, network_saturated_milliseconds_max)                      \
    X(BYTES_BETWEEN_DATACENTRES, bytes_between_datacentres)                                        \
    X(BYTES_BETWEEN_RACKS, bytes_between_racks)                                                    \
    X(SUSPICIONS, suspicions)                                                                      \
    X(DISK_ERRORS, disk_errors)                                                                    \
    X(LOG_RESTARTS, log_restarts)                                                                  \
    X(WRITES_REFUSED_FOR_SPACE, writes_refused_for_space)                                          \
    X(RESTARTS, restarts)                                                                          \
    X(ADDRESS_CHANGES, address_changes)                                                            \
    X(IMPOSTOR_GREETINGS, impostor_greetings)                                                      \
    X(SECRET_CHANGES, secret_changes)                                                              \
    X(RELINKS, relinks)                                                                            \
    X(OUTDATED_PROGRAMS, outdated_programs)                                                        \
    X(HALTS, halts)                                                                                \
    X(PROGRAM_COMMANDS, program_commands)                                                          \
    X(WRITES_RESENT, writes_resent)                                                                \
    X(BACKUPS, backups)                                                                            \
    X(BACKUPS_FAILED, backups_failed)                                                              \
    X(BACKUPS_WITHOUT_MEMBERS, backups_without_members)                                            \
    X(BACKUPS_AT_RISK, backups_at_risk)                                                            \
    X(RESTORES, restores)                                                                          \
    X(TOOLS_KILLED, tools_killed)

enum figure {
#define FIGURE_ENUMERATOR(enumerator, name) FIGURE_##enumerator,
    FIGURES(FIGURE_ENUMERATOR)
#undef FIGURE_ENUMERATOR
        FIGURE_COUNT,
    FIGURE_GROUP_COUNT = FIGURE_KEYS, /* those before it are kept per group of clients */
};

extern const struct resource_figures {
    const char *name;
    enum figure busy, saturated;
} RESOURCE_FIGURES[RESOURCES];

const char *figure_name(enum figure figure);
/* False when there is no figure of this name. */
bool figure_find(const char *name, enum figure *figure);
/* Adds a run to the figures of several. Counts add up; of times, shares and maxima the worst one
 * stays. `is_first`: `all` has no run yet. */
void figures_join(uint64_t all[FIGURE_COUNT], const uint64_t run[FIGURE_COUNT], bool is_first);

#endif
