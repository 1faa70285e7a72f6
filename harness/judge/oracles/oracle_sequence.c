/* The conditional writes of a key that succeed form one sequence, in which each sees the one
 * before. That holds in every keyspace and under any fault, so this is the search of
 * `linearizability` (command_order.h) with fewer demands:
 *
 *     a conditional write that succeeds       has its turn between its beginning and its end
 *     a DEL that most replicas have stored    likewise, so that no rewrite undoes it
 *     any other write                         wins or loses by timestamp, and so counts as in doubt
 *                                             until one of the above has certainly come after it
 *     a read, or a failed comparison          is left out
 *     the value that the key ends with        is read last, if a conditional write has made it
 *
 * Every write of an element of a hash or a set is conditional, and so is every increment there.
 */
#include "engine/base/min_max.h"
#include "harness/judge/oracles/oracle_commands.h"
#include "harness/judge/oracles/oracle_updates.h"
#include "harness/judge/record/key_promises.h"
#include "harness/judge/truth/truth_consensus.h"

/* One key within one span. */
struct sequence {
    struct history *history;
    const struct clock_bounds *clocks;
    uint32_t key;
    struct span span;
    LIST_OF(struct ordered_command) commands;
};

static const struct write_record *write_of(const struct sequence *sequence,
                                           const struct ordered_command *command) {
    const struct operation_log *log = sequence->history->log;
    return &sequence->history->writes[log->operations[log->moments[command->from]].write];
}

static uint32_t id_of(const struct sequence *sequence, const struct write_record *write) {
    return (uint32_t)(write - sequence->history->writes);
}

static bool is_collection(const struct sequence *sequence) {
    return key_is_collection(&sequence->history->keys[sequence->key]);
}

static bool takes_ballot(const struct sequence *sequence, const struct write_record *write) {
    unsigned traits =
        ACTION_CONDITIONAL | (is_collection(sequence) ? ACTION_VALUE | ACTION_ADDS : 0);
    return write->begun >= sequence->span.from && action_is(write->action, traits);
}

static bool has_reached_most_replicas(const struct history *history,
                                      const struct write_record *write) {
    return !write->met_fallback &&
           2U * write->copies > promises_least_keyspace(history, write->key).n;
}

/* A DEL loses to an earlier write that is dated ahead, if faults have left no copy of that among
 * the replicas that it hears. */
static bool may_lose_to_earlier(const struct sequence *sequence, const struct write_record *write) {
    const struct history *history = sequence->history;
    uint32_t n = promises_least_keyspace(history, write->key).n;
    for (uint32_t id = write->previous; id != 0 && truth_last_loss(history) != 0;
         id = history->writes[id].previous) {
        if (history->writes[id].completed < write->begun &&
            history_reach(history, id) >= write->begun &&
            truth_may_pass_over(history, id, n - min_u32(n, write->copies),
                                (struct span){write->begun, write->ended}))
            return true;
    }
    return false;
}

/* Unlike a ballot, a DEL is synced only as `dw` asks, so a loss of power may take it back. */
static bool may_be_lost_unsynced(const struct sequence *sequence,
                                 const struct write_record *write) {
    const struct history *history = sequence->history;
    uint32_t id = id_of(sequence, write), n = promises_least_keyspace(history, write->key).n;
    return write->durable_copies < most_of(n) &&
           truth_may_miss(history, id, n - most_of(n), WHOLE_RUN);
}

/* The removal of an element takes a ballot. */
static bool is_binding_delete(const struct sequence *sequence, const struct write_record *write) {
    return write->action == ACTION_REMOVE && write->begun >= sequence->span.from &&
           write->completed < sequence->span.until && !write->is_of_flush &&
           !may_be_lost_unsynced(sequence, write) &&
           (write->was_undisturbed ||
            (is_collection(sequence) && sequence->history->scenario->spelling != SPELLING_SETS) ||
            (has_reached_most_replicas(sequence->history, write) &&
             !may_lose_to_earlier(sequence, write)));
}

/* Whether two replicas may have given the write a timestamp each. A DEL has only one. */
static bool may_take_effect_twice(const struct sequence *sequence,
                                  const struct write_record *write) {
    if (takes_ballot(sequence, write))
        return false;
    return write->deletes ? write->is_of_flush || write->begun < sequence->span.from
                          : write->is_repeated;
}

/* --- what each write has found and left ------------------------------------------------------- */

/* The increments of a string take no ballot, so its number is known only by its first write. */
static void loosen_need(const struct sequence *sequence, struct ordered_command *command) {
    const struct write_record *source = &sequence->history->writes[command->found.write];
    if (command->need != NEEDS_VALUE || !command->found.exists)
        return;
    bool is_sum_known = is_collection(sequence) && command->found.is_number;
    command->found.sum = is_sum_known ? command->found.sum : 0;
    /* The search lets a comparison in doubt meet only a value that it has placed. */
    bool is_placed = command->until != ORDER_IN_DOUBT ||
                     (takes_ballot(sequence, source) && source->completed < sequence->span.until);
    if ((command->found.write == 0 && !is_sum_known) || !is_placed ||
        may_take_effect_twice(sequence, source)) {
        command->need = NEEDS_PRESENCE;
        command->found = (struct shown){0};
    }
}

/* An increment that may have founded a counter leaves a value that no write has named. */
static bool make_doubt(const struct write_record *write, const struct logged_operation *operation,
                       struct ordered_command *command) {
    if (action_is(write->action, ACTION_ADDS)) {
        bool has_met_value = operation->end == OPERATION_DONE && operation->shown.write != 0;
        command->effect = has_met_value || write->met_text ? KEEPS_VALUE : LEAVES_VALUE;
        command->left = (struct shown){.exists = true};
        if (command->effect == LEAVES_VALUE && command->deadline_effect == KEEPS_DEADLINE)
            command->deadline_effect = CLEARS_DEADLINE;
    } else if (write->deletes) {
        command->effect = LEAVES_VALUE;
    }
    command->until = ORDER_IN_DOUBT;
    command->ended = UINT64_MAX;
    command->need = NEEDS_NOTHING;
    command->deadline_need = ANY_DEADLINE;
    command->found = (struct shown){0};
    return command->effect != KEEPS_VALUE || command->deadline_effect != KEEPS_DEADLINE;
}

static void add_doubt(struct sequence *sequence, const struct write_record *write,
                      struct ordered_command command) {
    *LIST_ADD(&sequence->commands) = command;
    if (may_take_effect_twice(sequence, write))
        *LIST_ADD(&sequence->commands) = command;
    /* A transaction that does not found a counter still changes the deadline of what is there. */
    if (write->action == ACTION_MULTI && command.effect == LEAVES_VALUE &&
        !write->leaves_deadline) {
        command.effect = KEEPS_VALUE;
        *LIST_ADD(&sequence->commands) = command;
    }
}

/* It counts as in doubt, and later sums may include it. */
static bool is_early_sum(const struct sequence *sequence, const struct write_record *write) {
    return is_collection(sequence) && action_is(write->action, ACTION_ADDS);
}

static void add_write(struct sequence *sequence, const struct logged_operation *operation) {
    const struct write_record *write = &sequence->history->writes[operation->write];
    struct ordered_command command;
    if (operation->write == 0 || write->is_declined ||
        !oracle_describe_command(sequence->history, sequence->clocks, operation, sequence->span,
                                 &command))
        return;
    /* That no value outlives its deadline is for `expiry` to say. */
    command.expiry.by = UINT64_MAX;
    if (takes_ballot(sequence, write) || is_early_sum(sequence, write)) {
        command.need = command.need == NEEDS_NO_CHANGE ? NEEDS_NOTHING : command.need;
        loosen_need(sequence, &command);
        *LIST_ADD(&sequence->commands) = command;
    } else if (is_binding_delete(sequence, write)) {
        /* Its count is exact only among DELs (oracle_model.c). */
        command.need = NEEDS_NOTHING;
        command.effect = LEAVES_VALUE;
        command.deadline_effect = CLEARS_DEADLINE;
        *LIST_ADD(&sequence->commands) = command;
    } else if (make_doubt(write, operation, &command)) {
        add_doubt(sequence, write, command);
    }
}

/* --- the search ------------------------------------------------------------------------------- */

/* A plain write lapses with the first answered write that hides all of it, its deadline too. */
static void set_lapses(struct sequence *sequence) {
    struct ordered_command *commands = sequence->commands.items;
    uint32_t count = sequence->commands.count, *next = memory_allocate_zeroed(count, sizeof *next);
    for (uint32_t i = count, hider = count; i-- > 0;) {
        next[i] = hider;
        if (commands[i].until != ORDER_IN_DOUBT && commands[i].deadline_effect != KEEPS_DEADLINE)
            hider = i;
    }
    for (uint32_t i = 0; i < count; i++) {
        const struct write_record *write = write_of(sequence, &commands[i]);
        if (commands[i].until != ORDER_IN_DOUBT || takes_ballot(sequence, write) || write->adrift)
            continue;
        uint32_t hider = next[i];
        while (hider < count &&
               !history_came_before(sequence->history, id_of(sequence, write),
                                    id_of(sequence, write_of(sequence, &commands[hider]))))
            hider = next[hider];
        commands[i].lapses_at = hider < count ? commands[hider].until : 0;
    }
    memory_release(next);
}

/* While a loss is reported no write sees what is left, but the final look at the replicas does. */
static bool has_lost_write(const struct sequence *sequence) {
    for (uint32_t i = 0; i < sequence->commands.count; i++) {
        const struct ordered_command *command = &sequence->commands.items[i];
        if (command->until != ORDER_IN_DOUBT &&
            history_is_excused(sequence->history, id_of(sequence, write_of(sequence, command))))
            return true;
    }
    return false;
}

static void add_final_value(struct sequence *sequence, struct instant now) {
    const struct history *history = sequence->history;
    uint32_t id = history->keys[sequence->key].final_write, last = history->log->moment_count;
    if (id == 0 || sequence->span.until != UINT64_MAX ||
        action_is(history->writes[id].action, ACTION_NUMBER) ||
        !takes_ballot(sequence, &history->writes[id]) || has_lost_write(sequence))
        return;
    *LIST_ADD(&sequence->commands) =
        (struct ordered_command){.from = last,
                                 .until = last + 1,
                                 .begun = now.nanoseconds,
                                 .ended = now.nanoseconds,
                                 .need = NEEDS_VALUE,
                                 .found = {.exists = true, .write = id}};
}

static void report(const struct sequence *sequence, const struct ordered_command *culprit,
                   struct instant now) {
    struct history *history = sequence->history;
    struct buffer name = {0};
    history_key_text(history, sequence->key, &name);
    if (culprit->from == history->log->moment_count) {
        history_fail(history,
                     VIOLATION(ORACLE_SERIAL_UPDATES, now, .key = named(sequence->key),
                               .writes = {culprit->found.write}),
                     "%.*s ends with #%u, which is last in no sequence of its conditional writes "
                     "and deletes",
                     (int)name.size, (const char *)name.data, culprit->found.write);
    } else {
        const struct write_record *write = write_of(sequence, culprit);
        history_fail(history,
                     VIOLATION(ORACLE_SERIAL_UPDATES, now, .key = named(sequence->key),
                               .writes = {id_of(sequence, write), culprit->found.write},
                               .rule = "a conditional write has not seen the one before"),
                     "%s #%u of %.*s, begun at %.6f s, succeeded, and fits no sequence of the "
                     "conditional writes and deletes before it",
                     action_command(write->action), id_of(sequence, write), (int)name.size,
                     (const char *)name.data, (double)write->begun / 1e9);
    }
    buffer_deinit(&name);
}

static void check_span(struct sequence *sequence, const uint32_t *operations, uint32_t count,
                       struct instant now) {
    const struct logged_operation *logged = sequence->history->log->operations;
    sequence->commands.count = 0;
    for (uint32_t i = 0; i < count && logged[operations[i]].begun < sequence->span.until; i++)
        add_write(sequence, &logged[operations[i]]);
    if (sequence->commands.count == 0)
        return;
    set_lapses(sequence);
    add_final_value(sequence, now);
    struct order_conflict conflict;
    enum order_verdict verdict =
        command_order_find(sequence->commands.items, sequence->commands.count, &conflict);
    if (verdict == ORDER_NONE)
        report(sequence, &sequence->commands.items[conflict.culprit], now);
    if (verdict == ORDER_UNDECIDED)
        sequence->history->unjudged[ORACLE_SERIAL_UPDATES] = "too many writes of one key overlap";
}

/* `linearizability` demands more of a key that is linearizable throughout. */
static bool is_left_to_linearizability(const struct history *history, uint32_t key) {
    return history->keys[key].has_ballots &&
           truth_consensus_lapse(history, key, WHOLE_RUN) == LAPSE_NONE;
}

void oracle_check_sequences(struct history *history, struct instant now) {
    if (history->truth.consensus == NULL || history->updates == NULL ||
        expectations_skip(&history->scenario->expect, ORACLE_SERIAL_UPDATES))
        return;
    struct operations_by_key by_key = operation_log_sort(history->log, history->key_count);
    struct clock_bounds *clocks = clock_bounds_create(history);
    struct sequence sequence = {.history = history, .clocks = clocks};
    for (uint32_t key = 0, first = 0; key < history->key_count; first = by_key.ends[key++]) {
        if (!(history->keys[key].has_updates || key_is_collection(&history->keys[key])) ||
            is_left_to_linearizability(history, key))
            continue;
        sequence.key = key;
        for (uint64_t from = 0; truth_consensus_sequence_span(history, key, from, &sequence.span);
             from = sequence.span.until)
            check_span(&sequence, &by_key.operations[first], by_key.ends[key] - first, now);
    }
    LIST_DEINIT(&sequence.commands);
    clock_bounds_destroy(clocks);
    operations_by_key_deinit(&by_key);
}
