/* Updates of a key take turns at one owner, as long as nothing is wrong. So no two increments meet
 * the same value, and no two clients win SET NX, unless something has reset the key in between.
 * Under any fault, a conditional write needs most of the key's owners. */
#include "harness/judge/oracle_updates.h"

#include "harness/judge/reachable_quorum.h"

/* Nodes that start together need not have met at once. */
enum { START_NANOSECONDS = 1000000000 };

/* Whether the write may remove the key, or give its counter a value that it has had. */
static bool breaks_series(const struct write_record *write) {
    return write->amount < 0 ||
           (action_is(write->action, ACTION_MINTS) && write->action != ACTION_SETNX);
}

void oracle_serial_begin(struct history *history, uint32_t id) {
    const struct write_record *write = &history->writes[id];
    history->updates->series[write->key].breaks_under_way += breaks_series(write);
}

/* A plain write may reach the first owner after its acknowledgement. */
static void note_break(const struct history *history, const struct write_record *write,
                       struct key_series *series) {
    uint64_t lag = history->scenario->cluster.node.request_timeout.nanoseconds;
    uint64_t until = write->outcome == WRITE_IN_DOUBT ? UINT64_MAX
                     : write->is_update               ? write->ended
                                                      : write->ended + lag;
    series->breaks_under_way--;
    if (write->outcome != WRITE_NOT_WRITTEN && until > series->broken_until)
        series->broken_until = until;
}

/* Whether all updates of the key since then have met in one place, and nothing has reset it. */
static bool is_unbroken_since(const struct history *history, uint32_t key, uint64_t since) {
    const struct key_series *series = &history->updates->series[key];
    uint64_t expired_at = history->updates->generations.keys[key].expired_at;
    bool is_calm = history->figures[FIGURE_FAULTS] == 0 && history->obstacle == NULL &&
                   history->calm_since < since && since > START_NANOSECONDS + 2 * history->slack;
    return is_calm && series->breaks_under_way == 0 && series->broken_until < since &&
           (expired_at == 0 || expired_at + history->clock_error < since) &&
           updates_keyspace_of(history, key).w_place != QUORUM_LOCAL;
}

static void check_pair(struct history *history, uint32_t first, uint32_t second, const char *what,
                       struct instant now) {
    const struct write_record *one = &history->writes[first], *other = &history->writes[second];
    if (!is_unbroken_since(history, one->key,
                           one->begun < other->begun ? one->begun : other->begun))
        return;
    struct buffer key = {0};
    history_key_text(history, one->key, &key);
    history_fail(history, VIOLATION(ORACLE_SERIAL_UPDATES, now, .writes = {first, second}),
                 "#%u and #%u %s %.*s, although nothing was wrong", first, second, what,
                 (int)key.size, (const char *)key.data);
    buffer_deinit(&key);
}

static void check_increment(struct history *history, uint32_t id, struct shown met,
                            struct instant now) {
    struct key_series *series = &history->updates->series[history->writes[id].key];
    if (series->recent == NULL)
        series->recent = memory_allocate_zeroed(SERIAL_RECENT, sizeof *series->recent);
    met.sum -= history->writes[id].amount;
    for (uint32_t i = 0; i < series->count && i < SERIAL_RECENT; i++) {
        if (series->recent[i].met.write == met.write && series->recent[i].met.sum == met.sum)
            check_pair(history, series->recent[i].id, id, "have incremented the same value of",
                       now);
    }
    series->recent[series->count % SERIAL_RECENT].id = id;
    series->recent[series->count++ % SERIAL_RECENT].met = met;
}

static void check_majority(struct history *history, uint32_t id, struct instant now) {
    const struct write_record *write = &history->writes[id];
    if (history->calm_since >= write->begun || !history->is_partitioned || !history->keys_stay ||
        history->owners == NULL ||
        updates_keyspace_of(history, write->key).w_place == QUORUM_LOCAL ||
        majority_is_on_side_of(history, write->key, write->node))
        return;
    struct buffer key = {0};
    history_key_text(history, write->key, &key);
    history_fail(history,
                 VIOLATION(ORACLE_SERIAL_UPDATES, now, .writes = {id}, .node = named(write->node)),
                 "%s #%u of %.*s was granted through %s, on the side of a partition that lacks "
                 "a majority of the key's owners",
                 action_command(write->action), id, (int)key.size, (const char *)key.data,
                 history->scenario->cluster.nodes[write->node].name);
    buffer_deinit(&key);
}

/* Not all can lose: somebody must have written the key. */
static void check_denial(struct history *history, uint32_t id, struct instant now) {
    uint32_t key = history->writes[id].key;
    if (history->updates->generations.keys[key].all.count > 0 || history->updates->is_blind)
        return;
    struct buffer name = {0};
    history_key_text(history, key, &name);
    history_fail(history, VIOLATION(ORACLE_SERIAL_UPDATES, now, .writes = {id}),
                 "SET NX #%u was declined, and %.*s has never had a value", id, (int)name.size,
                 (const char *)name.data);
    buffer_deinit(&name);
}

void oracle_serial_end(struct history *history, uint32_t id, const struct write_answer *answer,
                       struct instant now) {
    const struct write_record *write = &history->writes[id];
    struct key_series *series = &history->updates->series[write->key];
    if (breaks_series(write))
        note_break(history, write, series);
    if (write->action == ACTION_SETNX && write->is_declined)
        check_denial(history, id, now);
    if (write->outcome != WRITE_ACKNOWLEDGED)
        return;
    if (write->amount > 0 && !write->met_text)
        check_increment(history, id, answer->shown, now);
    if (action_is(write->action, ACTION_CONDITIONAL))
        check_majority(history, id, now);
    if (write->action != ACTION_SETNX)
        return;
    if (series->last_grant != 0)
        check_pair(history, series->last_grant, id, "have both won SET NX on", now);
    series->last_grant = id;
}
