#include "harness/judge/oracles/oracle_counters.h"

#include "engine/base/arena.h"
#include "engine/base/id_map.h"
#include "harness/judge/oracles/lost_writes.h"
#include "harness/judge/record/figure_witnesses.h"
#include "harness/judge/truth/real_time.h"

#include <inttypes.h>

enum direction { UP, DOWN, DIRECTIONS };

/* Sums of sizes, so none is negative. */
struct amounts {
    int64_t of[DIRECTIONS];
};

struct acknowledgement {
    uint64_t at;
    struct amounts total; /* up to and with this one */
    uint32_t write;
};

struct peak {
    uint64_t at;
    int64_t sum;
};

/* The acknowledged increments of one value. */
struct series {
    LIST_OF(struct acknowledgement) all;
    uint32_t first_sure;        /* those before it may have been removed with their key */
    uint32_t suspects;          /* on real nodes: some of so many first ones count as lost */
    LIST_OF(struct peak) peaks; /* each reply that showed more than all before it */
};

/* What one client knows of one counter. Times are when the first such request began. */
struct counter_session {
    const struct series *series;
    int64_t added, seen;
    uint64_t added_since, seen_at;
    bool has_added, has_seen;
};

/* Each map goes by two numbers. */
struct counters {
    struct id_map series;   /* key, and the write that made the value */
    struct id_map unsure;   /* key, 0: the amounts that are under way or in doubt */
    struct id_map sessions; /* key, client */
    struct arena memory;
};

/* One reply. */
struct sighting {
    uint32_t key, client, write; /* write 0: it is a read */
    uint64_t begun;
    struct shown shown;
    struct series *series;
    uint64_t removed_by; /* 0: no increment can have been removed since it was acknowledged */
    struct amounts possible;
};

struct counters *counters_create(void) {
    return memory_allocate_zeroed(1, sizeof(struct counters));
}

void counters_destroy(struct counters *counters) {
    for (size_t i = 0; i < counters->series.capacity; i++) {
        struct series *series = counters->series.slots[i].value;
        if (series == NULL)
            continue;
        LIST_DEINIT(&series->all);
        LIST_DEINIT(&series->peaks);
    }
    id_map_deinit(&counters->series);
    id_map_deinit(&counters->unsure);
    id_map_deinit(&counters->sessions);
    arena_deinit(&counters->memory);
    memory_release(counters);
}

static uint64_t pair(uint32_t key, uint32_t other) {
    return (uint64_t)key << 32U | other;
}

static void *find_or_add(struct counters *counters, struct id_map *map, uint64_t id, size_t size) {
    void *found = id_map_get(map, id);
    if (found == NULL) {
        found = memset(arena_allocate(&counters->memory, size), 0, size);
        id_map_put(map, id, found);
    }
    return found;
}

static void add_amount(struct amounts *to, int64_t amount, int64_t times) {
    to->of[amount < 0 ? DOWN : UP] += times * (amount < 0 ? -amount : amount);
}

static struct amounts total_of(const struct series *series, uint32_t count) {
    return count == 0 ? (struct amounts){0} : series->all.items[count - 1].total;
}

static uint32_t count_before(const struct series *series, uint64_t at) {
    uint32_t low = 0;
    for (uint32_t high = series->all.count; low < high;) {
        uint32_t middle = low + (high - low) / 2;
        if (series->all.items[middle].at < at)
            low = middle + 1;
        else
            high = middle;
    }
    return low;
}

/* The greatest count of first increments whose total is at most this. */
static uint32_t count_within(const struct series *series, enum direction direction, int64_t total) {
    uint32_t low = 0;
    for (uint32_t high = series->all.count; low < high;) {
        uint32_t middle = low + (high - low) / 2;
        if (series->all.items[middle].total.of[direction] <= total)
            low = middle + 1;
        else
            high = middle;
    }
    return low;
}

/* False when the key has had no increment. */
static bool prepare(struct history *history, struct sighting *seen, struct instant now) {
    struct counters *counters = history->counters;
    const struct amounts *unsure = id_map_get(&counters->unsure, pair(seen->key, 0));
    if (unsure == NULL)
        return false;
    seen->series = find_or_add(counters, &counters->series, pair(seen->key, seen->shown.write),
                               sizeof *seen->series);
    seen->removed_by = seen->shown.write != 0 ? 0 : real_time_removed_by(history, seen->key, now);
    seen->possible = total_of(seen->series, seen->series->all.count);
    for (enum direction direction = 0; direction < DIRECTIONS; direction++)
        seen->possible.of[direction] += unsure->of[direction];
    return true;
}

static void report(struct history *history, enum oracle oracle, const struct sighting *seen,
                   uint32_t missed, const char *what, struct instant now) {
    struct buffer key = {0};
    history_key_text(history, seen->key, &key);
    history_fail(history,
                 VIOLATION(oracle, now, .key = named(seen->key), .writes = {seen->write, missed}),
                 "%s of %.*s that began at %.6f s found the counter at %" PRId64 ", which %s",
                 seen->write != 0 ? "an increment" : "a read", (int)key.size,
                 (const char *)key.data, (double)seen->begun / 1e9, seen->shown.sum, what);
    buffer_deinit(&key);
}

/* Of real nodes only the replies are known: what a sum lacks is lost, until a sum has it all. */
static void note_losses(struct history *history, struct series *series, uint32_t first,
                        uint32_t end, uint32_t missed, struct instant now) {
    if (!history->truth.is_real)
        return;
    for (; missed == 0 && series->suspects > first; series->suspects--)
        history->writes[series->all.items[series->suspects - 1].write].lost_at = 0;
    if (missed == 0 || series->suspects > first || truth_last_loss(history) == 0)
        return;
    series->suspects = end;
    for (uint32_t i = end - missed; i < end; i++)
        lost_writes_note_missed(history, series->all.items[i].write, now);
}

/* Earlier increments may have been removed with their key. */
static uint32_t first_due(const struct sighting *seen) {
    uint32_t first = count_before(seen->series, seen->removed_by);
    return first > seen->series->first_sure ? first : seen->series->first_sure;
}

static struct missed_increments count_missed(const struct sighting *seen, uint32_t first,
                                             uint32_t end) {
    const struct series *series = seen->series;
    struct missed_increments missed = {.newest_at = series->all.items[end - 1].at};
    for (enum direction direction = 0; direction < DIRECTIONS && missed.count == 0; direction++) {
        /* So much of this direction it can hold at most. */
        int64_t held = (direction == UP ? seen->shown.sum : -seen->shown.sum) +
                       seen->possible.of[direction == UP ? DOWN : UP];
        uint32_t shown =
            count_within(series, direction, total_of(series, first).of[direction] + held);
        if (shown < first || shown >= end)
            continue;
        missed.count = end - shown;
        missed.oldest_at = series->all.items[shown].at;
        missed.oldest = series->all.items[shown].write;
    }
    return missed;
}

static struct missed_increments find_missed(struct history *history, const struct sighting *seen,
                                            enum oracle oracle, struct instant now) {
    uint32_t first = first_due(seen), end = count_before(seen->series, seen->begun);
    if (first >= end)
        return (struct missed_increments){0};
    struct missed_increments missed = count_missed(seen, first, end);
    if (missed.count > 0)
        report(history, oracle, seen, missed.oldest,
               "lacks updates that had been acknowledged by then", now);
    note_losses(history, seen->series, first, end, missed.count, now);
    return missed;
}

/* Without decrements and removals a linearizable counter only grows, by what was asked for. */
static void check_growth(struct history *history, const struct sighting *seen, int64_t left_at,
                         struct instant now) {
    struct series *series = seen->series;
    if (!history_demands(history, ORACLE_LINEARIZABILITY) || seen->possible.of[DOWN] != 0 ||
        seen->removed_by != 0)
        return;
    uint32_t count = series->peaks.count;
    while (count > 0 && series->peaks.items[count - 1].at >= seen->begun)
        count--;
    history->judged[ORACLE_LINEARIZABILITY]++;
    if (count > 0 && seen->shown.sum < series->peaks.items[count - 1].sum)
        report(history, ORACLE_LINEARIZABILITY, seen, 0, "is less than an earlier reply", now);
    if (seen->shown.sum > seen->possible.of[UP])
        report(history, ORACLE_LINEARIZABILITY, seen, 0, "is more than all increments", now);
    if (series->peaks.count == 0 || left_at > series->peaks.items[series->peaks.count - 1].sum)
        *LIST_ADD(&series->peaks) = (struct peak){now.nanoseconds, left_at};
}

static struct counter_session *session_of(struct counters *counters, const struct sighting *seen) {
    struct counter_session *session =
        find_or_add(counters, &counters->sessions, pair(seen->key, seen->client), sizeof *session);
    if (session->series != seen->series)
        *session = (struct counter_session){.series = seen->series};
    if (session->added_since <= seen->removed_by) {
        session->has_added = false;
        session->added = 0;
    }
    session->has_seen &= session->seen_at > seen->removed_by;
    return session;
}

static void note_session(struct history *history, const struct sighting *seen, enum oracle oracle,
                         enum figure figure, const char *finding, struct instant now) {
    figure_witness_count(history, (struct witness){.figure = figure,
                                                   .client = seen->client,
                                                   .at = now.nanoseconds,
                                                   .finding = finding,
                                                   .key = seen->key});
    report(history, oracle, seen, 0, finding, now);
}

static void check_session(struct history *history, const struct sighting *seen,
                          struct instant now) {
    struct counter_session *session = session_of(history->counters, seen);
    int64_t held = seen->shown.sum + seen->possible.of[DOWN];
    history->judged[ORACLE_READ_YOUR_WRITES] += session->has_added;
    history->judged[ORACLE_MONOTONIC_READS] += session->has_seen;
    if (session->has_added && held < session->added)
        note_session(history, seen, ORACLE_READ_YOUR_WRITES, FIGURE_READ_YOUR_WRITES_BROKEN,
                     "lacks its client's own increments", now);
    if (session->has_seen && held < session->seen)
        note_session(history, seen, ORACLE_MONOTONIC_READS, FIGURE_MONOTONIC_READS_BROKEN,
                     "is less than its client read before", now);
    session->has_seen = seen->shown.exists;
    session->seen = seen->shown.sum;
    session->seen_at = seen->begun;
}

struct missed_increments oracle_check_counter_read(struct history *history,
                                                   const struct read_record *read,
                                                   struct instant now) {
    struct sighting seen = {
        .key = read->key, .client = read->client, .begun = read->begun, .shown = read->shown};
    if ((seen.shown.exists && !seen.shown.is_number) || !prepare(history, &seen, now))
        return (struct missed_increments){0};
    struct missed_increments missed = find_missed(
        history, &seen,
        DEMANDED(history, ORACLE_STALE_READS, ORACLE_REGULAR_READS, ORACLE_LINEARIZABILITY), now);
    check_growth(history, &seen, seen.shown.sum, now);
    check_session(history, &seen, now);
    return missed;
}

void oracle_counters_note_final_sum(struct history *history, uint32_t key, int64_t sum,
                                    struct instant now) {
    struct sighting seen = {.key = key, .shown = {.sum = sum}};
    if (!history->truth.is_real || !prepare(history, &seen, now))
        return;
    uint32_t first = first_due(&seen), end = seen.series->all.count;
    uint32_t missed = first < end ? count_missed(&seen, first, end).count : 0;
    if (missed > 0)
        note_losses(history, seen.series, first, end, missed, now);
}

void oracle_counters_begin(struct history *history, uint32_t id) {
    const struct write_record *write = &history->writes[id];
    struct counters *counters = history->counters;
    if (write->amount != 0)
        add_amount(
            find_or_add(counters, &counters->unsure, pair(write->key, 0), sizeof(struct amounts)),
            write->amount, 1);
}

static void keep(struct history *history, const struct sighting *seen, int64_t amount,
                 struct instant now) {
    struct series *series = seen->series;
    struct amounts total = total_of(series, series->all.count);
    add_amount(&total, amount, 1);
    *LIST_ADD(&series->all) = (struct acknowledgement){now.nanoseconds, total, seen->write};
    if (seen->removed_by != 0 && seen->begun <= seen->removed_by)
        series->first_sure = series->all.count;
    struct counter_session *session = session_of(history->counters, seen);
    if (amount < 0)
        return;
    session->added_since = session->has_added ? session->added_since : seen->begun;
    session->has_added = true;
    session->added += amount;
}

void oracle_counters_end(struct history *history, uint32_t id, const struct write_answer *answer,
                         struct instant now) {
    const struct write_record *write = &history->writes[id];
    if (write->amount == 0 || write->outcome == WRITE_IN_DOUBT)
        return;
    add_amount(id_map_get(&history->counters->unsure, pair(write->key, 0)), write->amount, -1);
    struct sighting seen = {.key = write->key,
                            .client = write->client,
                            .write = id,
                            .begun = write->begun,
                            .shown = answer->shown};
    seen.shown.sum -= write->amount;
    if (write->outcome != WRITE_ACKNOWLEDGED || !seen.shown.is_number ||
        !prepare(history, &seen, now))
        return;
    (void)find_missed(history, &seen,
                      DEMANDED(history, ORACLE_SERIAL_UPDATES, ORACLE_LINEARIZABILITY), now);
    check_growth(history, &seen, answer->shown.sum, now);
    keep(history, &seen, write->amount, now);
}
