#include "harness/judge/oracles/oracle.h"

#include "harness/judge/oracles/lost_writes.h"
#include "harness/judge/oracles/oracle_counters.h"
#include "harness/judge/record/figure_witnesses.h"
#include "harness/judge/record/key_promises.h"
#include "harness/judge/truth/real_time.h"

#include <stdio.h>

enum { MILLION = 1000000, VERSIONS_COUNTED_MAX = 256 };

static const char *key_name(const struct history *history, uint32_t key, struct buffer *to) {
    buffer_clear(to);
    history_key_text(history, key, to);
    buffer_put_u8(to, 0);
    return (const char *)to->data;
}

/* No sibling may have been written by a client that had seen the other. */
static void check_concurrency(struct history *history, const struct read_record *read,
                              const struct id_set *ids, struct instant now) {
    for (uint32_t i = 0; i < ids->count; i++) {
        for (uint32_t j = 0; j < ids->count; j++) {
            if (i == j || ids->ids[i] <= ids->ids[j] ||
                !history_supersedes(history, ids->ids[i], ids->ids[j]))
                continue;
            struct buffer key = {0};
            history_fail(
                history,
                VIOLATION(ORACLE_FALSE_CONCURRENCY, now, .writes = {ids->ids[j], ids->ids[i]}),
                "a read of %s gave #%u and #%u as siblings, but #%u was written with #%u seen",
                key_name(history, read->key, &key), ids->ids[j], ids->ids[i], ids->ids[i],
                ids->ids[j]);
            buffer_deinit(&key);
        }
    }
}

/* Whether the one value that a GET shows proves that the write was missed. Of several siblings it
 * shows the newest, so the proof is an older one: what the write had seen, or what came before
 * it. */
static bool is_older(struct history *history, uint32_t shown, uint32_t id) {
    return history_supersedes(history, id, shown) || history_came_before(history, shown, id);
}

/* Whether the reply shows the effect of an acknowledged write, or of something that superseded
 * it. */
static bool shows(struct history *history, const struct read_record *read, uint32_t id,
                  const struct id_set *ids, struct instant now) {
    const struct write_record *write = &history->writes[id];
    if (write->deletes || (write->has_expired && !id_set_has(ids, id))) {
        /* The delete shows by the absence of what it deleted, and so does an expired value. */
        for (uint32_t i = 0; i < ids->count; i++) {
            if (history_removes(history, id, ids->ids[i]))
                return false;
        }
        return true;
    }
    if (history_is_covered(history, id, ids, now))
        return true;
    if (!read->one_winner || ids->count == 0)
        return false;
    return !is_older(history, ids->ids[0], id);
}

/* When writes were acknowledged; 0: there is none. */
struct staleness {
    uint64_t newest, oldest_missed;
    uint32_t versions;
    uint32_t missed; /* The write that was acknowledged at `oldest_missed`. */
};

/* The reply has been outdated since the first write that it misses, however many came after it.
 * Far back, real time alone decides, because the causal order costs a search for each write. */
static void add_missed_versions(struct history *history, const struct read_record *read,
                                const struct id_set *ids, struct staleness *staleness,
                                struct instant now) {
    uint64_t shown_until = 0;
    for (uint32_t i = 0; i < ids->count; i++)
        shown_until = larger_of(shown_until, history->writes[ids->ids[i]].ended);
    uint32_t id = history->keys[read->key].last_write;
    for (uint32_t steps = 0; id != 0; id = history->writes[id].previous, steps++) {
        const struct write_record *write = &history->writes[id];
        if (write->completed >= read->begun)
            continue;
        bool explains_absence = ids->count == 0 && (write->deletes || write->has_expired);
        if (steps < VERSIONS_COUNTED_MAX ? shows(history, read, id, ids, now)
                                         : write->begun <= shown_until || explains_absence)
            break;
        staleness->versions += steps < VERSIONS_COUNTED_MAX;
        if (write->completed < staleness->oldest_missed) {
            staleness->oldest_missed = write->completed;
            staleness->missed = id;
        }
    }
}

static bool may_miss(const struct history *history, const struct read_record *read, uint32_t id,
                     struct instant now) {
    return truth_may_miss(history, id, read->unasked, (struct span){read->begun, now.nanoseconds});
}

/* No quorum could have found a write that is gone, so that is the whole cause then. */
static struct witness witness_of_miss(const struct history *history, const struct read_record *read,
                                      enum figure figure, uint32_t id, struct instant now) {
    struct witness witness = witness_of_read(read, figure, "missed", id, now);
    if (id == 0)
        return witness;
    if (history_is_excused(history, id)) {
        witness.loss = lost_writes_cause(history, id);
        return witness;
    }
    witness.gap = promises_why_read_may_miss(history, read, id);
    if (may_miss(history, read, id, now))
        witness.loss = history_was_lost_unsynced(history, id)
                           ? "the power failed before it was synced, and took some of its copies"
                           : "faults have destroyed some of its copies";
    return witness;
}

static void measure_staleness(struct history *history, const struct read_record *read,
                              const struct staleness *staleness, struct instant now) {
    if (staleness->newest == 0)
        return;
    history->judged[ORACLE_STALE_READS]++;
    operation_log_judge(history->log, read->client, read->begun - staleness->newest,
                        staleness->oldest_missed != 0);
    if (staleness->oldest_missed == 0)
        return;
    struct witness witness =
        witness_of_miss(history, read, FIGURE_STALE_READS, staleness->missed, now);
    figure_witness_count(history, witness);
    witness.figure = FIGURE_STALENESS_MILLISECONDS_MAX;
    figure_witness_raise(history, witness, (read->begun - staleness->oldest_missed) / MILLION);
    witness.figure = FIGURE_STALENESS_VERSIONS_MAX;
    figure_witness_raise(history, witness, staleness->versions);
}

/* A counter that began with an increment has no id, and is no sign that the key is absent. */
static bool misses_in_real_time(const struct history *history, const struct read_record *read,
                                uint32_t id, const struct id_set *ids, struct instant now) {
    return (ids->count > 0 || !read->shown.exists) && real_time_misses(history, id, ids, now);
}

static void report_stale(struct history *history, const struct read_record *read,
                         const struct id_set *ids, uint32_t missed, bool is_promised,
                         struct instant now) {
    struct buffer key = {0};
    const struct write_record *write = &history->writes[missed];
    uint32_t first = ids->count == 0 ? 0 : ids->ids[0];
    char shown[64];
    snprintf(shown, sizeof shown, ids->count == 0 ? "nothing" : "#%u%s", first,
             ids->count > 1 ? " and siblings" : "");
    bool is_acknowledged = write->outcome == WRITE_ACKNOWLEDGED;
    if ((is_promised && !history_excuses(history, EXCUSE_READ_MISSES_LOST_COPY,
                                         may_miss(history, read, missed, now))) ||
        history_demands(history, ORACLE_REGULAR_READS))
        history_fail(history, VIOLATION(ORACLE_REGULAR_READS, now, .writes = {first, missed}),
                     "a read of %s that began at %.6f s gave %s and missed %s #%u, which %s at "
                     "%.6f s",
                     key_name(history, read->key, &key), (double)read->begun / 1e9, shown,
                     write->deletes ? "delete" : "write", missed,
                     is_acknowledged ? "had been acknowledged" : "an earlier read had shown",
                     (double)history_effective_end(history, missed) / 1e9);
    history_fail(
        history, VIOLATION(ORACLE_STALE_READS, now, .writes = {first, missed}),
        "a read of %s gave %s and missed %s #%u, which had been acknowledged before it began",
        key_name(history, read->key, &key), shown, write->deletes ? "delete" : "write", missed);
    buffer_deinit(&key);
}

/* What no keyspace promises, and an application sees all the same: a plain write that has lost to
 * an earlier one by the nodes' clocks, and increments. */
static void add_unpromised(struct history *history, const struct read_record *read,
                           const struct id_set *ids, struct staleness *staleness,
                           struct instant now) {
    if (staleness->oldest_missed == 0 &&
        misses_in_real_time(history, read, read->newest_plain, ids, now)) {
        uint64_t completed = history->writes[read->newest_plain].completed;
        *staleness = (struct staleness){completed, completed, 1, read->newest_plain};
        report_stale(history, read, ids, read->newest_plain, false, now);
    }
    if (ids->count > 1 || (ids->count == 1 && ids->ids[0] != read->shown.write))
        return;
    struct missed_increments missed = oracle_check_counter_read(history, read, now);
    staleness->newest = missed.newest_at > staleness->newest ? missed.newest_at : staleness->newest;
    if (staleness->oldest_missed == 0) {
        staleness->oldest_missed = missed.oldest_at;
        staleness->missed = missed.oldest;
    }
    staleness->versions += missed.count;
}

static void check_freshness(struct history *history, const struct read_record *read,
                            const struct id_set *ids, struct instant now) {
    uint64_t newest = 0, oldest_missed = 0;
    uint32_t missed = 0;
    bool is_stale = false, is_judged = false;
    for (uint32_t i = 0; i < read->frontier_count; i++) {
        const struct write_record *write = &history->writes[read->frontier[i]];
        uint64_t end = history_effective_end(history, read->frontier[i]);
        bool is_promised =
            !read->is_update && promises_fresh_read(history, read, read->frontier[i]);
        newest = end > newest ? end : newest;
        is_judged = is_judged || (is_promised && !may_miss(history, read, read->frontier[i], now));
        if (shows(history, read, read->frontier[i], ids, now))
            continue;
        if (oldest_missed == 0 || end < oldest_missed) {
            oldest_missed = end;
            missed = read->frontier[i];
        }
        if (write->outcome != WRITE_ACKNOWLEDGED && write->visible >= read->begun)
            continue;
        report_stale(history, read, ids, read->frontier[i], is_promised, now);
        lost_writes_note_missed(history, read->frontier[i], now);
        is_stale |= is_promised;
    }
    history->figures[FIGURE_READS_AFTER_WRITES] += read->frontier_count > 0 && !read->is_update;
    history->figures[FIGURE_READS_JUDGED] += is_judged;
    struct staleness staleness = {newest, oldest_missed, 0, missed};
    if (oldest_missed != 0)
        add_missed_versions(history, read, ids, &staleness, now);
    add_unpromised(history, read, ids, &staleness, now);
    measure_staleness(history, read, &staleness, now);
    if (is_stale && !history->verdict.failed &&
        history->scenario->expect.modes[ORACLE_REGULAR_READS] == ORACLE_CHECKED) {
        history->figures[FIGURE_STALE_READS_EXCUSED]++;
        figure_witness_offer(
            history, witness_of_miss(history, read, FIGURE_STALE_READS_EXCUSED, missed, now));
    }
}

static void note_session(struct history *history, const struct read_record *read,
                         enum oracle oracle, enum figure figure, uint32_t id, const char *what,
                         struct instant now) {
    figure_witness_count(history, witness_of_read(read, figure, what, id, now));
    if (history->scenario->expect.modes[oracle] != ORACLE_CHECKED)
        return;
    struct buffer key = {0};
    history_fail(history, VIOLATION(oracle, now, .writes = {id}), "a client read %s and %s #%u",
                 key_name(history, read->key, &key), what, id);
    buffer_deinit(&key);
}

static bool misses(struct history *history, const struct read_record *read, uint32_t id,
                   const struct id_set *ids, struct instant now) {
    return !shows(history, read, id, ids, now) || misses_in_real_time(history, read, id, ids, now);
}

/* The two guarantees about a session's own reads. */
static void check_own(struct history *history, const struct read_record *read,
                      const struct id_set *ids, struct instant now) {
    history->judged[ORACLE_READ_YOUR_WRITES] += read->own_write != 0;
    history->judged[ORACLE_MONOTONIC_READS] += read->read_count > 0;
    if (read->own_write != 0 && misses(history, read, read->own_write, ids, now))
        note_session(history, read, ORACLE_READ_YOUR_WRITES, FIGURE_READ_YOUR_WRITES_BROKEN,
                     read->own_write, "missed its own write", now);
    for (uint32_t i = 0; i < read->read_count; i++) {
        if (!misses(history, read, read->reads[i], ids, now))
            continue;
        note_session(history, read, ORACLE_MONOTONIC_READS, FIGURE_MONOTONIC_READS_BROKEN,
                     read->reads[i], "missed what it had read before:", now);
        break;
    }
}

/* The two about the order of a session's writes: siblings of which one was issued when the session
 * already had the other. */
static void check_order(struct history *history, const struct read_record *read,
                        const struct id_set *ids, struct instant now) {
    for (uint32_t i = 0; i < ids->count; i++) {
        for (uint32_t j = 0; j < ids->count; j++) {
            const struct write_record *earlier = &history->writes[ids->ids[i]];
            const struct write_record *later = &history->writes[ids->ids[j]];
            if (i == j || earlier->client != later->client || earlier->completed >= later->begun)
                continue;
            note_session(history, read, ORACLE_MONOTONIC_WRITES, FIGURE_MONOTONIC_WRITES_BROKEN,
                         ids->ids[i],
                         "met an earlier write of a session beside its later one:", now);
        }
        if (history->writes[ids->ids[i]].client != read->client || read->own_write != ids->ids[i])
            continue;
        for (uint32_t j = 0; j < read->read_count; j++) {
            if (read->reads[j] < ids->ids[i] && id_set_has(ids, read->reads[j]))
                note_session(history, read, ORACLE_WRITES_FOLLOW_READS,
                             FIGURE_WRITES_FOLLOW_READS_BROKEN, read->reads[j],
                             "met beside its own write what it had read before:", now);
        }
    }
}

void oracle_check_read(struct history *history, const struct read_record *read,
                       const struct id_set *ids, struct instant now) {
    /* Only a reply that would show siblings can tell in which order a session's writes stand. */
    history->judged[ORACLE_MONOTONIC_WRITES] += !read->one_winner && ids->count > 0;
    history->judged[ORACLE_WRITES_FOLLOW_READS] += !read->one_winner && read->own_write != 0;
    if (ids->count > 1)
        check_concurrency(history, read, ids, now);
    check_freshness(history, read, ids, now);
    check_own(history, read, ids, now);
    for (uint32_t i = 0; i < ids->count; i++) {
        if (history->writes[ids->ids[i]].lost_at < read->begun)
            history->writes[ids->ids[i]].lost_at = 0;
    }
    if (ids->count == 0 && !read->is_update)
        oracle_check_absence(history, read, now);
    if (ids->count > 1)
        check_order(history, read, ids, now);
}
