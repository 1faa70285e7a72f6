/* At the end of a run: whether there is an order that explains everything that clients saw of a
 * key. */
#include "harness/judge/oracles/oracle.h"
#include "harness/judge/oracles/oracle_commands.h"
#include "harness/judge/record/key_promises.h"
#include "harness/judge/truth/truth_consensus.h"

#include <stdlib.h>

static uint32_t replicas_of(const struct history *history, uint32_t key, uint32_t *unasked) {
    struct keyspace_config least = promises_least_keyspace(history, key);
    *unasked = least.n - least.r;
    return least.n;
}

/* The operations of one key: by_key->operations[from] up to [until]. */
struct key_operations {
    const struct history *history;
    const struct operations_by_key *by_key;
    struct ordered_command *judged;
    struct clock_bounds *clocks; /* null until a key needs them */
    uint32_t key, from, until;
    uint64_t cut;      /* what follows is not promised to fit */
    uint64_t dated_at; /* from then on it may be absent through one node, and not through another */
};

static const struct logged_operation *operation_at(const struct key_operations *of, uint32_t i) {
    return &of->history->log->operations[of->by_key->operations[i]];
}

/* A refused write and an unanswered read have no place in any order. */
static bool takes_part(const struct logged_operation *operation) {
    return operation->write != 0 ? operation->end != OPERATION_FAILED
                                 : operation->end == OPERATION_DONE;
}

/* The history ends before the first operation that may miss a write, because disks have lost it. */
static void cut_at_losses(struct key_operations *of) {
    uint32_t unasked;
    (void)replicas_of(of->history, of->key, &unasked);
    for (uint32_t i = of->from; i < of->until; i++) {
        const struct logged_operation *write = operation_at(of, i);
        if (write->write == 0 || write->end == OPERATION_FAILED ||
            !truth_may_miss(of->history, write->write, unasked,
                            (struct span){write->begun, of->cut}))
            continue;
        for (uint32_t j = of->from; j < of->until && operation_at(of, j)->begun < of->cut; j++) {
            const struct logged_operation *other = operation_at(of, j);
            struct span span = {other->begun,
                                other->end == OPERATION_DONE ? other->ended : UINT64_MAX};
            if (j != i && other->end != OPERATION_FAILED && span.until >= write->begun &&
                truth_may_miss(of->history, write->write, unasked, span))
                of->cut = other->begun;
        }
    }
}

static bool is_plain(const struct write_record *write) {
    return write->blind && !write->is_update && write->ttl == 0;
}

/* The sum of a counter is not judged here. */
static struct shown value_of(uint32_t id) {
    return (struct shown){.exists = id != 0, .write = id};
}

/* Any other write is left out with the reads that return it. If it deletes, it may do so at any
 * time. */
static bool take_write(struct key_operations *of, const struct logged_operation *operation,
                       struct ordered_command *judged) {
    const struct write_record *write = &of->history->writes[operation->write];
    if ((write->ttl != 0 || write->is_update) && operation->begun < of->dated_at)
        of->dated_at = operation->begun;
    bool is_done =
        is_plain(write) && operation->end == OPERATION_DONE && operation->ended < of->cut;
    *judged = (struct ordered_command){.from = operation->from,
                                       .until = is_done ? operation->until : ORDER_IN_DOUBT,
                                       .effect = LEAVES_VALUE,
                                       .left = value_of(write->deletes ? 0 : operation->write)};
    return is_plain(write) || write->deletes;
}

/* Once a script has stored the value again, a read of it returns that conditional write. */
static bool shows_plain(const struct write_record *write, uint64_t ended) {
    return is_plain(write) && (write->rewritten_from == 0 || ended < write->rewritten_from);
}

/* A read that asks for a smaller quorum gives the guarantee up. */
static bool take_read(const struct key_operations *of, const struct logged_operation *operation,
                      struct ordered_command *judged) {
    const struct history *history = of->history;
    struct read_record read = {
        .client = operation->client, .key = of->key, .one_winner = operation->one_winner};
    uint32_t id = operation->id_count == 0 ? 0 : history->log->ids[operation->ids_from];
    *judged = (struct ordered_command){.from = operation->from,
                                       .until = operation->until,
                                       .need = NEEDS_VALUE,
                                       .found = value_of(id)};
    return operation->end == OPERATION_DONE && operation->ended < of->cut && !operation->asks_ttl &&
           operation->id_count <= 1 &&
           (history_demands(history, ORACLE_LINEARIZABILITY) || !promises_less(history, &read)) &&
           (id == 0
                ? operation->ended < of->dated_at
                : id < history->write_count && shows_plain(&history->writes[id], operation->ended));
}

/* Fills in of->judged, and returns with how many operations. */
static uint32_t gather(struct key_operations *of) {
    uint32_t count = 0;
    for (uint32_t pass = 0; pass < 2; pass++) {
        count = 0; /* the first pass finds dated_at */
        for (uint32_t i = of->from; i < of->until && operation_at(of, i)->begun < of->cut; i++) {
            const struct logged_operation *operation = operation_at(of, i);
            struct ordered_command *judged = &of->judged[count];
            if (operation->end != OPERATION_FAILED)
                count += operation->write != 0 ? take_write(of, operation, judged)
                                               : take_read(of, operation, judged);
        }
    }
    return count;
}

/* --- all commands on one key ------------------------------------------------------------------ */

static enum order_verdict check_span(struct history *history, struct key_operations *of,
                                     struct span span, struct instant now) {
    if (of->clocks == NULL)
        of->clocks = clock_bounds_create(history);
    return oracle_check_commands(history, of->clocks, &of->by_key->operations[of->from],
                                 of->until - of->from, span, now);
}

static void count_commands(struct history *history, const struct key_operations *of,
                           enum order_verdict verdict) {
    static const enum figure BY_LAPSE[] = {
        [LAPSE_NONE] = FIGURE_STRICT_OPERATIONS_JUDGED,
        [LAPSE_OTHER_MODE] = FIGURE_UNJUDGED_OTHER_MODE,
        [LAPSE_SILENT_LOSS] = FIGURE_UNJUDGED_SILENT_LOSS,
        [LAPSE_MAJORITY_LOST] = FIGURE_UNJUDGED_QUORUM_LOST,
        [LAPSE_OVERRULED] = FIGURE_UNJUDGED_OVERRULED,
    };
    for (uint32_t i = of->from; i < of->until; i++) {
        const struct logged_operation *operation = operation_at(of, i);
        if (!takes_part(operation))
            continue;
        struct span span = {operation->begun,
                            operation->end == OPERATION_DONE ? operation->ended : operation->begun};
        enum consensus_lapse lapse = history_demands(history, ORACLE_LINEARIZABILITY)
                                         ? LAPSE_NONE
                                         : truth_consensus_lapse(history, of->key, span);
        history->figures[FIGURE_STRICT_OPERATIONS]++;
        history->figures[verdict == ORDER_UNDECIDED ? FIGURE_UNJUDGED_OVERLAP : BY_LAPSE[lapse]]++;
    }
}

static void check_commands(struct history *history, struct key_operations *of, struct instant now) {
    bool is_demanded = history_demands(history, ORACLE_LINEARIZABILITY);
    enum order_verdict verdict =
        is_demanded ? check_span(history, of, WHOLE_RUN, now) : ORDER_FOUND;
    struct span span;
    for (uint32_t i = 0;
         !is_demanded && verdict == ORDER_FOUND && truth_consensus_span(history, of->key, i, &span);
         i++)
        verdict = check_span(history, of, span, now);
    bool is_whole =
        verdict != ORDER_UNDECIDED && (is_demanded || truth_consensus_holds(history, of->key));
    history->figures[FIGURE_STRICT_KEYS]++;
    count_commands(history, of, verdict);
    history->figures[FIGURE_STRICT_KEYS_JUDGED] += is_whole;
    history->figures[FIGURE_KEYS_LINEARIZABLE] += verdict == ORDER_FOUND && is_whole;
    history->figures[FIGURE_KEYS_NOT_LINEARIZABLE] += verdict == ORDER_NONE;
    history->judged[ORACLE_LINEARIZABILITY] += history_was_written(history, of->key);
    if (verdict == ORDER_UNDECIDED)
        history->unjudged[ORACLE_LINEARIZABILITY] = "too many commands of one key overlap";
}

/* --- which keys ------------------------------------------------------------------------------- */

/* A file that demands the oracle gets no pass for a part of a key's history. True when all its
 * commands are to be judged. A register needs no search, and its count of DEL is not promised. Nor
 * does a counter that only grows (oracle_counters.h). */
static bool note_coverage(struct history *history, const struct key_operations *of) {
    bool is_register = true, is_counter = true, is_read = false, is_causal = false;
    for (uint32_t i = of->from; i < of->until; i++) {
        const struct logged_operation *operation = operation_at(of, i);
        const struct write_record *write = &history->writes[operation->write];
        is_read |= operation->write == 0 && operation->end == OPERATION_DONE;
        is_register &= operation->write == 0 || is_plain(write);
        is_counter &= operation->write == 0 || write->action == ACTION_INCR;
        is_causal |= operation->write != 0 && !write->blind && !write->is_update;
    }
    history->judged[ORACLE_LINEARIZABILITY] +=
        is_read && is_register && history->keys[of->key].last_write != 0;
    if (is_causal)
        history->unjudged[ORACLE_LINEARIZABILITY] = "a key has writes with a context";
    return !is_register && !is_counter && !is_causal;
}

static void count_register(struct history *history, const struct key_operations *of,
                           uint64_t promised_until, uint32_t judged) {
    for (uint32_t i = of->from; i < of->until; i++) {
        const struct logged_operation *operation = operation_at(of, i);
        if (!takes_part(operation))
            continue;
        history->figures[FIGURE_STRICT_OPERATIONS]++;
        history->figures[operation->begun >= promised_until ? FIGURE_UNJUDGED_OTHER_MODE
                         : operation->begun >= of->cut      ? FIGURE_UNJUDGED_QUORUM_LOST
                                                            : FIGURE_UNJUDGED_OTHER_COMMAND]++;
    }
    history->figures[FIGURE_UNJUDGED_OTHER_COMMAND] -= judged;
    history->figures[FIGURE_STRICT_OPERATIONS_JUDGED] += judged;
}

static void check_key(struct history *history, struct key_operations *of, struct instant now) {
    const struct key_record *record = &history->keys[of->key];
    bool is_demanded = history_demands(history, ORACLE_LINEARIZABILITY);
    if (record->has_ballots || (is_demanded && note_coverage(history, of))) {
        check_commands(history, of, now);
        return;
    }
    of->cut = is_demanded ? UINT64_MAX : promises_order_until(history, of->key);
    of->dated_at = UINT64_MAX;
    if (of->cut == 0 || record->last_write == 0)
        return;
    uint64_t promised_until = of->cut;
    if (!is_demanded)
        cut_at_losses(of);
    uint32_t judged = gather(of);
    bool has_order = oracle_check_order(history, of->judged, judged, now) == ORDER_FOUND;
    count_register(history, of, promised_until, judged);
    bool is_whole = !record->has_updates && operation_at(of, of->until - 1)->begun < of->cut;
    history->figures[FIGURE_STRICT_KEYS] += !record->has_updates;
    history->figures[FIGURE_STRICT_KEYS_JUDGED] += is_whole;
    history->figures[FIGURE_KEYS_LINEARIZABLE] += has_order && is_whole;
    history->figures[FIGURE_KEYS_NOT_LINEARIZABLE] += !has_order;
}

void oracle_check_linearizability(struct history *history, struct instant now) {
    if (history->log == NULL ||
        history->scenario->expect.modes[ORACLE_LINEARIZABILITY] == ORACLE_OFF)
        return;
    struct operations_by_key by_key = operation_log_sort(history->log, history->key_count);
    struct key_operations of = {.history = history, .by_key = &by_key};
    of.judged = calloc(history->log->count + 1, sizeof *of.judged);
    CHECK(of.judged != NULL);
    for (; of.key < history->key_count; of.key++, of.from = of.until) {
        of.until = by_key.ends[of.key];
        if (of.from < of.until)
            check_key(history, &of, now);
    }
    clock_bounds_destroy(of.clocks);
    operations_by_key_deinit(&by_key);
    free(of.judged);
}
