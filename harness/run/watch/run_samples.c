/* What each figure and each oracle needs to have anything to go by. A file gets no pass for a bound
 * or an oracle without that. The switches name every row, so a new one does not compile until it
 * stands here. */
#include "harness/run/run_internal.h"

/* Of some groups of clients. */
struct group_samples {
    uint64_t figures[FIGURE_GROUP_COUNT];
    uint64_t due_in_faults, due_at_rate;
    uint64_t timed_reads, timed_writes, timed_read_attempts, timed_write_attempts;
};

static struct group_samples samples_of(const struct history *history, const char *clients,
                                       bool with_programs) {
    struct group_samples sum = {0};
    for (uint32_t i = 0; i < history->scenario->group_count; i++) {
        const struct client_group *group = &history->scenario->groups[i];
        const struct request_tally *tally = &history->requests->groups[i];
        if (clients != NULL && strcmp(group->name, clients) != 0)
            continue;
        if (group->program.words != NULL && !with_programs)
            continue;
        for (enum figure figure = 0; figure < FIGURE_GROUP_COUNT; figure++)
            sum.figures[figure] += history->group_figures[i][figure];
        sum.due_in_faults += tally->in_faults.due;
        sum.due_at_rate += group->rate_millis != 0 ? tally->all.due : 0;
        sum.timed_reads += tally->read_latency.count;
        sum.timed_writes += tally->write_latency.count;
        sum.timed_read_attempts += history->read_latency[i].count;
        sum.timed_write_attempts += history->write_latency[i].count;
    }
    return sum;
}

/* NOLINTNEXTLINE(readability-function-size): a table */
static uint64_t count_samples(const struct run *run, enum figure figure,
                              const struct group_samples *of) {
    const uint64_t *own = of->figures, *all = run->history->figures;
    const uint64_t *judged = run->history->judged;
    uint64_t reads = own[FIGURE_READS] + of->timed_reads; /* only the latter have GETEX */
    switch (figure) {
    case FIGURE_READS:
    case FIGURE_WRITES:
    case FIGURE_READS_FAILED:
    case FIGURE_ATTEMPTS_SUCCEEDED_PERMILLE:
    case FIGURE_FAILURES_WHEN_CALM:
    case FIGURE_FAILURES_AT_RUNNING_NODES:
    case FIGURE_REQUESTS_ON_DEAD_CONNECTIONS:
    case FIGURE_OPERATIONS_IN_FAULTS:
    case FIGURE_REQUESTS_WITH_QUORUM:
    case FIGURE_REQUESTS_JUDGED:
        return own[FIGURE_OPERATIONS];
    case FIGURE_WRITES_REFUSED:
    case FIGURE_WRITES_IN_DOUBT:
    case FIGURE_WRITES_REFUSED_FOR_SPACE:
        return own[FIGURE_WRITES] + own[FIGURE_WRITES_REFUSED] + own[FIGURE_WRITES_IN_DOUBT];
    case FIGURE_WRITES_LOST:
    case FIGURE_WRITES_LOST_EXCUSED:
        return own[FIGURE_WRITES] + all[FIGURE_KEYS_STORED];
    case FIGURE_WRITES_DECLINED:
    case FIGURE_UPDATES_DISCARDED:
    case FIGURE_WRITES_LOST_UNSYNCED:
    case FIGURE_DELETES_LOST_EXCUSED:
        return own[FIGURE_WRITES];
    case FIGURE_AVAILABILITY_PERMILLE:
    case FIGURE_ANSWERED_PERMILLE:
    case FIGURE_OUTAGE_MILLISECONDS_MAX:
    case FIGURE_REQUESTS_UNANSWERED:
    case FIGURE_REQUESTS_UNSENT:
        return own[FIGURE_REQUESTS_DUE];
    case FIGURE_AVAILABILITY_IN_FAULTS_PERMILLE:
        return of->due_in_faults;
    case FIGURE_RATE_REACHED_PERMILLE:
        return of->due_at_rate;
    case FIGURE_SIBLINGS_MAX:
        return own[FIGURE_READS];
    case FIGURE_STALE_READS:
    case FIGURE_STALE_READS_EXCUSED:
    case FIGURE_STALENESS_MILLISECONDS_MAX:
    case FIGURE_STALENESS_VERSIONS_MAX:
        return reads * judged[ORACLE_STALE_READS];
    case FIGURE_READ_YOUR_WRITES_BROKEN:
        return reads * own[FIGURE_WRITES] * judged[ORACLE_READ_YOUR_WRITES];
    case FIGURE_MONOTONIC_READS_BROKEN:
        return reads * judged[ORACLE_MONOTONIC_READS];
    case FIGURE_MONOTONIC_WRITES_BROKEN:
        return own[FIGURE_READS] * judged[ORACLE_MONOTONIC_WRITES];
    case FIGURE_WRITES_FOLLOW_READS_BROKEN:
        return own[FIGURE_READS] * judged[ORACLE_WRITES_FOLLOW_READS];
    case FIGURE_READ_MICROSECONDS_P50:
    case FIGURE_READ_MICROSECONDS_P99:
    case FIGURE_READ_MICROSECONDS_P999:
    case FIGURE_READ_MICROSECONDS_MAX:
        return of->timed_reads;
    case FIGURE_WRITE_MICROSECONDS_P50:
    case FIGURE_WRITE_MICROSECONDS_P99:
    case FIGURE_WRITE_MICROSECONDS_P999:
    case FIGURE_WRITE_MICROSECONDS_MAX:
        return of->timed_writes;
    case FIGURE_READ_ATTEMPT_MICROSECONDS_P99:
        return of->timed_read_attempts;
    case FIGURE_WRITE_ATTEMPT_MICROSECONDS_P99:
        return of->timed_write_attempts;
    case FIGURE_CART_ITEMS_ADDED:
    case FIGURE_CART_ITEMS_MISSING:
        return own[FIGURE_CART_ITEMS_ADDED];
    case FIGURE_RATE_LIMIT_ADMITTED:
    case FIGURE_RATE_LIMIT_OVERSHOOT_MAX:
        return own[FIGURE_RATE_LIMIT_ADMITTED];
    case FIGURE_LOCKS_GRANTED:
    case FIGURE_LOCKS_HELD_TWICE:
        return own[FIGURE_LOCKS_GRANTED];
    case FIGURE_SESSION_CHECKS:
    case FIGURE_SESSIONS_ENDED_EARLY:
        return own[FIGURE_SESSION_CHECKS];
    case FIGURE_SIBLINGS_AT_END_MAX:
    case FIGURE_VALUES_AT_END:
    case FIGURE_VALUES_UNGUARDED:
        return all[FIGURE_KEYS];
    case FIGURE_KEYS_LINEARIZABLE:
    case FIGURE_KEYS_NOT_LINEARIZABLE:
        return all[FIGURE_STRICT_KEYS_JUDGED] + all[FIGURE_KEYS_NOT_LINEARIZABLE];
    case FIGURE_SHARES_MAX:
    case FIGURE_SHARES_AT_END_MAX:
        return all[FIGURE_UPDATES_APPLIED];
    case FIGURE_DEAD_KEYS_MAX:
        return run->scenario->expect.modes[ORACLE_BACKLOGS] != ORACLE_OFF;
    case FIGURE_STOP_MILLISECONDS_MAX:
        return run->has_stopped_node;
    case FIGURE_MOVE_MILLISECONDS_MAX:
        return run->has_moved;
    case FIGURE_STEP_MICROSECONDS_MAX:
        return all[FIGURE_STEP_MICROSECONDS_MAX];
    case FIGURE_CONVERGED_AFTER_MILLISECONDS:
        return run->is_agreement_confirmed;
    case FIGURE_TREE_BYTES_PER_KEY:
        return all[FIGURE_TREE_KEYS_SYNCED];
    case FIGURE_FAULTS_WITHOUT_EFFECT:
        return run->scenario->fault_count;
    case FIGURE_PROGRAM_COMMANDS:
    case FIGURE_WRITES_RESENT:
        return all[FIGURE_PROGRAM_COMMANDS];
    case FIGURE_BACKUPS_FAILED:
    case FIGURE_BACKUPS_WITHOUT_MEMBERS:
    case FIGURE_BACKUPS_AT_RISK:
        return all[FIGURE_BACKUPS] + all[FIGURE_BACKUPS_FAILED];
    /* These count what happened in the run, so that 0 is a measurement too. */
    case FIGURE_OPERATIONS:
    case FIGURE_REQUESTS_DUE:
    case FIGURE_KEYS:
    case FIGURE_READS_AFTER_WRITES:
    case FIGURE_READS_JUDGED:
    case FIGURE_KEYS_SCANNED:
    case FIGURE_KEYS_SCANNED_JUDGED:
    case FIGURE_STRICT_KEYS:
    case FIGURE_STRICT_KEYS_JUDGED:
    case FIGURE_STRICT_OPERATIONS:
    case FIGURE_STRICT_OPERATIONS_JUDGED:
    case FIGURE_UNJUDGED_OTHER_MODE:
    case FIGURE_UNJUDGED_SILENT_LOSS:
    case FIGURE_UNJUDGED_QUORUM_LOST:
    case FIGURE_UNJUDGED_OVERRULED:
    case FIGURE_UNJUDGED_OTHER_COMMAND:
    case FIGURE_UNJUDGED_OVERLAP:
    case FIGURE_SERIAL_REPLIES:
    case FIGURE_SERIAL_REPLIES_JUDGED:
    case FIGURE_REPLIES_FOR_MODEL:
    case FIGURE_REPLIES_MODELLED:
    case FIGURE_UPDATES_APPLIED:
    case FIGURE_EXPIRED_REMOVED:
    case FIGURE_SEARCHES_GIVEN_UP:
    case FIGURE_REPLICA_SAMPLES:
    case FIGURE_FAULTS:
    case FIGURE_HINTS_STORED:
    case FIGURE_HINTS_DELIVERED:
    case FIGURE_READ_REPAIRS:
    case FIGURE_TREE_EXCHANGES:
    case FIGURE_TREE_KEYS_SYNCED:
    case FIGURE_TREE_BYTES:
    case FIGURE_TREE_DATA_BYTES:
    case FIGURE_TOMBSTONES_REMOVED:
    case FIGURE_FLUSHES:
    case FIGURE_COMPACTIONS:
    case FIGURE_DISK_BYTES_MAX:
    case FIGURE_PROCESSOR_BUSY_PERMILLE_MAX:
    case FIGURE_DISK_BUSY_PERMILLE_MAX:
    case FIGURE_SUSPICIONS:
    case FIGURE_DISK_ERRORS:
    case FIGURE_LOG_RESTARTS:
    case FIGURE_RESTARTS:
    case FIGURE_ADDRESS_CHANGES:
    case FIGURE_IMPOSTOR_GREETINGS:
    case FIGURE_SECRET_CHANGES:
    case FIGURE_RELINKS:
    case FIGURE_OUTDATED_PROGRAMS:
    case FIGURE_HALTS:
    case FIGURE_BACKUPS:
    case FIGURE_NETWORK_BUSY_PERMILLE_MAX:
    case FIGURE_PROCESSOR_SATURATED_MILLISECONDS_MAX:
    case FIGURE_DISK_SATURATED_MILLISECONDS_MAX:
    case FIGURE_NETWORK_SATURATED_MILLISECONDS_MAX:
    case FIGURE_BYTES_BETWEEN_DATACENTRES:
    case FIGURE_BYTES_BETWEEN_RACKS:
    case FIGURE_KEYS_STORED:
    case FIGURE_READS_EMPTY:
    case FIGURE_INCREMENTS_RESENT:
    case FIGURE_SETTINGS_WITHOUT_EFFECT:
    case FIGURE_RESTORES:
    case FIGURE_TOOLS_KILLED:
        return 1;
    case FIGURE_COUNT:
        break;
    }
    CHECK_UNREACHABLE("a figure is a row of the table");
}

bool run_has_samples(const struct run *run, enum figure figure, const char *clients) {
    struct group_samples samples = samples_of(run->history, clients, programs_measure(figure));
    return count_samples(run, figure, &samples) > 0;
}

/* --- oracles ---------------------------------------------------------------------------------- */

static const char *unless(uint64_t samples, const char *what) {
    return samples > 0 ? NULL : what;
}

static bool is_plain(const struct write_record *write) {
    return write->blind && write->previous != 0;
}

static bool is_delete(const struct write_record *write) {
    return write->deletes;
}

static bool has_ttl(const struct write_record *write) {
    return write->ttl != 0;
}

static bool has_acknowledged(const struct history *history,
                             bool (*is_such)(const struct write_record *write)) {
    for (uint32_t id = 1; id < history->write_count; id++) {
        if (history->writes[id].outcome == WRITE_ACKNOWLEDGED && is_such(&history->writes[id]))
            return true;
    }
    return false;
}

/* The updates of a linearizable key leave no shares, and `linearizability` judges them. */
static bool has_ordered_update(const struct history *history) {
    if (history->scenario->expect.modes[ORACLE_LINEARIZABILITY] != ORACLE_CHECKED ||
        history->judged[ORACLE_LINEARIZABILITY] == 0)
        return false;
    for (uint32_t id = 1; id < history->write_count; id++) {
        const struct write_record *write = &history->writes[id];
        if (write->outcome == WRITE_ACKNOWLEDGED && !action_is(write->action, ACTION_MINTS) &&
            history->keys[write->key].has_ballots)
            return true;
    }
    return false;
}

static bool has_removed_member(const struct history *history) {
    bool has = false;
    for (uint32_t i = 0; i < history->scenario->cluster.node_count; i++)
        has |= history->members[i].left != 0;
    return has;
}

/* NOLINTNEXTLINE(readability-function-size): a table */
const char *run_missing_sample(const struct run *run, enum oracle oracle) {
    const struct history *history = run->history;
    const uint64_t *all = history->figures, *judged = history->judged;
    switch (oracle) {
    case ORACLE_CONVERGENCE:
    case ORACLE_AGREEMENT:
    case ORACLE_LOST_WRITES:
    case ORACLE_DURABILITY:
    case ORACLE_PLACEMENT:
    case ORACLE_ACKNOWLEDGEMENTS:
    case ORACLE_IN_SYNC:
    case ORACLE_WATERMARK:
    case ORACLE_WRITE_FLOOR:
        return unless(all[FIGURE_KEYS_STORED] + all[FIGURE_WRITES] - all[FIGURE_WRITES_DECLINED],
                      "acknowledged write");
    case ORACLE_LOST_CONCURRENCY:
    case ORACLE_FALSE_CONCURRENCY:
        return unless(judged[ORACLE_LOST_CONCURRENCY], "acknowledged SET or DSET");
    case ORACLE_REPAIR:
        return unless(all[FIGURE_WRITES] * all[FIGURE_FAULTS], "write, or no fault");
    case ORACLE_COLLECTION:
        return unless(all[FIGURE_TOMBSTONES_REMOVED] + all[FIGURE_EXPIRED_REMOVED],
                      "tombstone or expired value that was collected");
    case ORACLE_BACKUP_RISK:
        return unless(all[FIGURE_BACKUPS], "backup");
    case ORACLE_PHANTOM_VALUES:
    case ORACLE_QUORUMS:
        return unless(all[FIGURE_READS] + all[FIGURE_WRITES], "answer");
    case ORACLE_RESURRECTED_DELETES:
        return unless(has_acknowledged(history, is_delete), "acknowledged delete");
    case ORACLE_REPLICA_MONOTONE:
        return unless(all[FIGURE_REPLICA_SAMPLES], "sample of a replica");
    case ORACLE_FALSE_ABSENCE:
    case ORACLE_REGULAR_READS:
    case ORACLE_STALE_READS:
        return unless(judged[ORACLE_STALE_READS], "read after a write of its key");
    case ORACLE_READ_YOUR_WRITES:
        return unless(judged[oracle], "read after its own client's write");
    case ORACLE_MONOTONIC_READS:
        return unless(judged[oracle], "client that read a value, and its key again");
    case ORACLE_MONOTONIC_WRITES:
        return unless(judged[oracle], "DGET of a value");
    case ORACLE_WRITES_FOLLOW_READS:
        return unless(judged[oracle], "DGET after its own client's write");
    case ORACLE_WRITE_ORDER:
        return unless(has_acknowledged(history, is_plain), "SET or DEL after another write");
    case ORACLE_LINEARIZABILITY:
        return unless(judged[oracle], "read of a key that was written");
    case ORACLE_BALLOTS:
        return unless(judged[oracle], "write of a linearizable key");
    case ORACLE_REMOVED_MEMBERS:
        return unless(has_removed_member(history), "removal of a member");
    case ORACLE_ISOLATION:
        return unless(all[FIGURE_IMPOSTOR_GREETINGS], "handshake of a copy or a foreign node");
    case ORACLE_VERSIONS:
        return unless(scenario_has_old_program(run->scenario), "old program");
    case ORACLE_AVAILABILITY:
        return unless(all[FIGURE_REQUESTS_JUDGED], "request that had to succeed");
    case ORACLE_REPEATED_WORK:
        return unless(judged[oracle], "hint or repair that was delivered");
    case ORACLE_MARGINS:
        return unless(judged[oracle], "key while a node served");
    case ORACLE_GRACEFUL_STOP:
        return unless(run->has_stopped_node, "graceful stop");
    case ORACLE_STEP_TIME:
        return unless(all[FIGURE_STEP_MICROSECONDS_MAX], "step that took time");
    case ORACLE_ACTIVITY:
    case ORACLE_BACKLOGS:
        return unless(all[FIGURE_OPERATIONS], "request");
    case ORACLE_REDIS_MODEL:
        return unless(all[FIGURE_REPLIES_MODELLED], "reply that the model could foresee");
    case ORACLE_SERIAL_UPDATES:
        return unless(all[FIGURE_SERIAL_REPLIES_JUDGED],
                      "increment or SET NX apart from the resets of its key");
    case ORACLE_UPDATES:
        return unless(all[FIGURE_UPDATES_APPLIED] + has_ordered_update(history),
                      "increment or change of a deadline");
    case ORACLE_DEADLINES:
    case ORACLE_EXPIRY:
        return unless(has_acknowledged(history, has_ttl), "acknowledged write with a ttl");
    case ORACLE_REPLIES:
        return unless(judged[oracle], "operation with a reply");
    case ORACLE_COMPARED:
        return unless(all[FIGURE_TREE_EXCHANGES] * all[FIGURE_KEYS],
                      "anti-entropy session, or no key");
    case ORACLE_HANDOVER:
        return unless(all[FIGURE_HINTS_DELIVERED] + run->has_moved, "delivered hint, and no move");
    case ORACLE_PROGRAMS:
        return unless(all[FIGURE_PROGRAM_COMMANDS], "command of a program");
    case ORACLE_FOUNDING:
        return unless(truth_last_loss(history), "lost disk");
    case ORACLE_AUTO_COMMIT:
        return unless(run->own_commits, "plan that the cluster commits by itself");
    case ORACLE_MAP_CHANGES:
    case ORACLE_DURABLE_MAP:
        return unless(history->newest_map > 1, "change of the cluster map");
    case ORACLE_PROGRESS:
    case ORACLE_FIGURES:
    case ORACLE_OBJECTIVES:
    case ORACLE_COUNT:
        break;
    }
    CHECK_UNREACHABLE("a file can switch the oracle");
}
