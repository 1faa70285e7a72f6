/* Updates of a key take turns at one owner, as long as nothing is wrong with the key's replicas and
 * the nodes that were asked. So no two increments meet the same value, and no two clients win
 * SET NX, unless something has reset the key in between. */
#include "harness/judge/oracles/oracle_updates.h"

#include "harness/judge/oracles/reachable_quorum.h"
#include "harness/judge/record/key_promises.h"
#include "harness/judge/truth/truth_consensus.h"

/* Whether the write may remove the key, or give its counter a value that it has had. */
static bool breaks_series(const struct write_record *write) {
    return write->amount < 0 ||
           (action_is(write->action, ACTION_MINTS) && write->action != ACTION_SETNX);
}

void oracle_serial_begin(struct history *history, uint32_t id) {
    const struct write_record *write = &history->writes[id];
    history->updates->series[write->key].breaks_under_way += breaks_series(write);
}

static uint64_t skew_until(const struct history *history, uint64_t until) {
    return truth_clock_skew(history, (struct span){0, until});
}

/* A plain write may reach the first owner after its acknowledgement. */
static void note_break(const struct history *history, const struct write_record *write,
                       struct key_series *series) {
    uint64_t lag = history->scenario->cluster.node.request_timeout.nanoseconds;
    uint64_t until = write->outcome == WRITE_IN_DOUBT ? UINT64_MAX
                     : write->is_update               ? write->ended
                                                      : write->ended + lag;
    series->breaks_under_way--;
    bool hides_earlier = write->blind && write->outcome == WRITE_ACKNOWLEDGED &&
                         series->broken_until < write->begun &&
                         write->begun - series->broken_until > skew_until(history, write->ended);
    if (write->outcome != WRITE_NOT_WRITTEN &&
        (hides_earlier || series->broken_until == 0 || write->begun < series->broken_from))
        series->broken_from = write->begun;
    if (write->outcome != WRITE_NOT_WRITTEN && until > series->broken_until)
        series->broken_until = until;
}

/* Which oracle judges these two; ORACLE_COUNT: none. Nothing may have reset the key between them,
 * and a reset that met a fault may arrive at any time. Unless the file demands it, all updates
 * between them must also have met in one place. */
static enum oracle judge_of(const struct history *history, const struct write_record *one,
                            const struct write_record *other, struct instant now) {
    const struct key_series *series = &history->updates->series[one->key];
    uint64_t expired_at = history->updates->generations.keys[one->key].expired_at;
    uint64_t since = one->begun < other->begun ? one->begun : other->begun;
    if (series->breaks_under_way > 0 || series->broken_until >= since ||
        (expired_at != 0 && expired_at + skew_until(history, now.nanoseconds) >= since))
        return ORACLE_COUNT;
    struct node_set asked = node_set_union(node_set_of(one->node), node_set_of(other->node));
    if (promises_one_owner(history, one->key) &&
        replicas_were_undisturbed(history, one->key, asked,
                                  series->broken_until != 0 ? series->broken_from : since))
        return ORACLE_SERIAL_UPDATES;
    return DEMANDED(history, ORACLE_SERIAL_UPDATES, ORACLE_LINEARIZABILITY);
}

static void check_pair(struct history *history, uint32_t first, uint32_t second, const char *what,
                       struct instant now) {
    const struct write_record *one = &history->writes[first];
    enum oracle oracle = judge_of(history, one, &history->writes[second], now);
    if (oracle == ORACLE_COUNT)
        return;
    struct buffer key = {0};
    history_key_text(history, one->key, &key);
    history_fail(history, VIOLATION(oracle, now, .writes = {first, second}),
                 "#%u and #%u %s %.*s%s", first, second, what, (int)key.size,
                 (const char *)key.data,
                 history_demands(history, oracle) ? "" : ", although nothing was wrong");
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

/* Not all can lose: somebody must have written the key. */
static void check_denial(struct history *history, uint32_t id, struct instant now) {
    uint32_t key = history->writes[id].key;
    if (history->updates->generations.keys[key].all.count > 0 ||
        !truth_follows_stores(&history->truth))
        return;
    struct buffer name = {0};
    history_key_text(history, key, &name);
    history_fail(history, VIOLATION(ORACLE_SERIAL_UPDATES, now, .writes = {id}),
                 "SET NX #%u was declined, and %.*s has never had a value", id, (int)name.size,
                 (const char *)name.data);
    buffer_deinit(&name);
}

static bool is_in_sequence(const struct history *history, const struct write_record *write) {
    struct span span;
    return truth_consensus_sequence_span(history, write->key, write->begun, &span) &&
           span.from == write->begun && span.until == UINT64_MAX;
}

void oracle_serial_end(struct history *history, uint32_t id, const struct write_answer *answer,
                       struct instant now) {
    const struct write_record *write = &history->writes[id];
    struct key_series *series = &history->updates->series[write->key];
    if (breaks_series(write))
        note_break(history, write, series);
    /* A value may come and go within one round of consensus, and is then never stored. */
    if (write->action == ACTION_SETNX && write->is_declined &&
        !key_is_rewritten(&history->keys[write->key]) && history->keys[write->key].last_delete == 0)
        check_denial(history, id, now);
    if (write->outcome != WRITE_ACKNOWLEDGED)
        return;
    if (action_is(write->action, ACTION_CONDITIONAL) && promises_refusal(history, write->key))
        history_fail(history, VIOLATION(ORACLE_SERIAL_UPDATES, now, .writes = {id}),
                     "%s #%u was granted in a keyspace that refuses conditional writes",
                     action_command(write->action), id);
    bool increments = write->amount > 0 && !write->met_text;
    if (increments || write->action == ACTION_SETNX) {
        history->figures[FIGURE_SERIAL_REPLIES]++;
        history->figures[FIGURE_SERIAL_REPLIES_JUDGED] +=
            (!increments && is_in_sequence(history, write)) ||
            judge_of(history, write, write, now) != ORACLE_COUNT;
    }
    if (increments)
        check_increment(history, id, answer->shown, now);
    if (write->action != ACTION_SETNX)
        return;
    if (series->last_grant != 0)
        check_pair(history, series->last_grant, id, "have both won SET NX on", now);
    series->last_grant = id;
}
