#include "harness/judge/oracles/oracle_commands.h"

#include "engine/base/text.h"
#include "harness/judge/ledger/updates.h"
#include "harness/judge/truth/truth_consensus.h"
#include "server/text/quoting.h"

enum { TTL_NONE = -1 };

/* --- reads ------------------------------------------------------------------------------------ */

static bool describe_read(const struct logged_operation *operation,
                          struct ordered_command *command) {
    command->watches = operation->watches;
    command->need = operation->asks_ttl && operation->shown.exists ? NEEDS_PRESENCE : NEEDS_VALUE;
    if (command->need == NEEDS_PRESENCE)
        command->deadline_need = operation->shown.sum == TTL_NONE ? LACKS_DEADLINE : HAS_DEADLINE;
    else if (!operation->asks_ttl)
        command->found = operation->shown;
    return operation->id_count <= 1;
}

/* What it read before the key was linearizable is not promised. Its EXEC still depends on it. */
static bool describe_early_watch(const struct logged_operation *operation,
                                 struct ordered_command *command) {
    command->watches = true;
    command->until = operation->until;
    command->ended = operation->ended;
    return operation->end == OPERATION_DONE;
}

/* --- writes ----------------------------------------------------------------------------------- */

/* Which of two deadlines is the later one is left to the reply. The EXPIRE of a transaction follows
 * an increment, so it never meets an absent key. */
static enum deadline_need need_of_expire(const struct write_record *write, bool is_done) {
    enum deadline_need refusal =
        write->action == ACTION_MULTI ? HAS_DEADLINE : HAS_DEADLINE_IF_THERE;
    switch ((enum expire_if)write->expire_if) {
    case EXPIRE_NX:
        return is_done ? LACKS_DEADLINE : refusal;
    case EXPIRE_XX:
        return is_done ? HAS_DEADLINE : LACKS_DEADLINE;
    case EXPIRE_GT:
        return is_done ? HAS_DEADLINE : ANY_DEADLINE;
    case EXPIRE_LT:
        return is_done ? ANY_DEADLINE : refusal;
    case EXPIRE_ALWAYS:
    case EXPIRE_ANY:
        break;
    }
    return ANY_DEADLINE;
}

static void describe_effect(const struct write_record *write, uint32_t id,
                            struct ordered_command *command) {
    enum client_action action = write->action;
    if (action_is(action, ACTION_MINTS))
        command->effect = LEAVES_VALUE;
    if (action_is(action, ACTION_VALUE))
        command->left = (struct shown){true, action_is(action, ACTION_NUMBER), id, 0};
    if (action_is(action, ACTION_ADDS))
        command->effect = ADDS_AMOUNT;
    command->amount = write->amount;
    if (action_is(action, ACTION_MINTS | ACTION_DATES) && action != ACTION_KEEPTTL &&
        !write->leaves_deadline)
        command->deadline_effect = write->ttl != 0 ? SETS_DEADLINE : CLEARS_DEADLINE;
}

/* What it takes for the write to have its effect. */
static void describe_condition(const struct write_record *write, struct ordered_command *command) {
    enum client_action action = write->action;
    if (action == ACTION_SETNX || action == ACTION_CAS || action == ACTION_DELIFEQ)
        command->need = NEEDS_VALUE;
    if (action == ACTION_CAS || action == ACTION_DELIFEQ)
        command->found = write->expected;
    if (action == ACTION_SETXX || action == ACTION_EXPIRE || action == ACTION_PERSIST)
        command->need = NEEDS_PRESENCE;
    if (action == ACTION_WATCH)
        command->need = NEEDS_NO_CHANGE;
    command->deadline_need =
        action == ACTION_PERSIST ? HAS_DEADLINE : need_of_expire(write, !write->leaves_deadline);
}

/* EXEC may always say that the key has changed. */
static void describe_declined(const struct write_record *write, struct ordered_command *command) {
    enum client_action action = write->action;
    if (action == ACTION_KEEPTTL || !action_is(action, ACTION_CONDITIONAL | ACTION_DATES))
        command->need = NEEDS_IMPOSSIBLE;
    if (action == ACTION_SETNX)
        command->need = NEEDS_PRESENCE;
    if (action == ACTION_SETXX || (action == ACTION_EXPIRE && write->expire_if == EXPIRE_ALWAYS))
        command->need = NEEDS_VALUE;
    if ((action == ACTION_CAS || action == ACTION_DELIFEQ) && write->expected.exists) {
        command->need = NEEDS_OTHER_VALUE;
        command->found = write->expected;
    }
    command->deadline_need =
        action == ACTION_PERSIST ? LACKS_DEADLINE : need_of_expire(write, false);
}

static void describe_reply(const struct write_record *write, const struct shown *shown,
                           struct ordered_command *command) {
    enum client_action action = write->action;
    if (action_is(action, ACTION_SHOWS)) {
        command->need = NEEDS_VALUE;
        command->found = *shown;
    } else if (action == ACTION_REMOVE) {
        command->need = shown->exists ? NEEDS_PRESENCE : NEEDS_VALUE;
    } else if (action_is(action, ACTION_ADDS)) {
        command->need = shown->is_number ? NEEDS_SUMMAND : NEEDS_TEXT;
        command->effect = shown->is_number ? LEAVES_VALUE : KEEPS_VALUE;
        command->found = command->left = *shown;
        command->found.sum -= write->amount;
    }
    if (write->leaves_deadline && write->expire_if == EXPIRE_ALWAYS)
        command->need = NEEDS_IMPOSSIBLE;
    /* These change nothing, so a WATCH does not notice them. */
    if (action == ACTION_REMOVE && !shown->exists) {
        command->effect = KEEPS_VALUE;
        command->deadline_effect = KEEPS_DEADLINE;
    }
}

void oracle_describe_write(const struct write_record *write, uint32_t id, const struct shown *reply,
                           struct ordered_command *command) {
    if (write->is_declined) {
        describe_declined(write, command);
    } else {
        describe_effect(write, id, command);
        if (write->blind || write->is_update)
            describe_condition(write, command);
    }
    if (reply != NULL)
        describe_reply(write, reply, command);
}

/* The owner does not look at its clock between the commands of one round. */
static struct expiry_times expiry_of(const struct history *history,
                                     const struct clock_bounds *clocks,
                                     const struct write_record *write, bool is_answered) {
    if (clocks == NULL)
        return (struct expiry_times){0, UINT64_MAX};
    struct wall_range deadline =
        updates_deadline_of(history, write, is_answered ? write->ended : UINT64_MAX);
    return (struct expiry_times){
        clock_bounds_first(clocks, deadline.least),
        is_answered ? larger_of(clock_bounds_last(clocks, deadline.most), write->ended)
                    : UINT64_MAX};
}

/* --- one key ---------------------------------------------------------------------------------- */

bool oracle_describe_command(const struct history *history, const struct clock_bounds *clocks,
                             const struct logged_operation *operation, struct span span,
                             struct ordered_command *command) {
    const struct write_record *write = &history->writes[operation->write];
    bool is_early = operation->begun < span.from;
    bool is_answered =
        operation->end == OPERATION_DONE && operation->ended < span.until && !is_early;
    *command = (struct ordered_command){.from = operation->from,
                                        .until = is_answered ? operation->until : ORDER_IN_DOUBT,
                                        .begun = operation->begun,
                                        .ended = is_answered ? operation->ended : UINT64_MAX,
                                        .client = operation->connection};
    if (is_early && operation->watches)
        return describe_early_watch(operation, command);
    if (operation->write == 0)
        return is_answered && describe_read(operation, command);
    if (operation->end == OPERATION_FAILED || (write->is_declined && !is_answered))
        return false;
    /* Early writes may have met stale values, but no SET NX replaces what consensus has shown. */
    if (is_early && write->action != ACTION_SETNX)
        describe_effect(write, operation->write, command);
    else
        oracle_describe_write(write, operation->write,
                              is_answered && !write->is_of_flush ? &operation->shown : NULL,
                              command);
    if (command->deadline_effect == SETS_DEADLINE)
        command->expiry = expiry_of(history, clocks, write, is_answered);
    return true;
}

static void append_unexplained(const struct history *history,
                               const struct logged_operation *operation, struct buffer *to) {
    append_format(to, "no order explains %s", history_command(history, operation));
    if (operation->write != 0)
        append_format(to, " #%u", operation->write);
    text_append(to, " of ");
    history_key_text(history, operation->key, to);
    if (operation->end != OPERATION_DONE)
        text_append(to, ", whose value was read");
    else if (operation->shown.write != 0 && !operation->shown.is_number)
        append_format(to, ", which gave #%u", operation->shown.write);
    else if (operation->reply != NULL)
        append_format(to, ", which gave %s", operation->reply);
    else if (operation->write == 0)
        text_append(to, ", which gave nil");
    append_format(to, ", begun at %.6f s, beside the commands before it",
                  (double)operation->begun / 1e9);
}

static double seconds_at(const struct operation_log *log, uint32_t moment) {
    const struct logged_operation *operation = &log->operations[log->moments[moment]];
    return (double)(operation->from == moment ? operation->begun : operation->ended) / 1e9;
}

static void append_conflict(const struct history *history, uint32_t key,
                            const struct order_conflict *conflict, struct buffer *to) {
    double known = seconds_at(history->log, conflict->known);
    double asked = seconds_at(history->log, conflict->asked);
    text_append(to, conflict->kind == CONFLICT_EARLY ? "a read of " : "");
    history_key_text(history, key, to);
    if (conflict->kind == CONFLICT_EARLY) {
        append_format(to, " gave #%u and ended at %.6f s, before that was written", conflict->value,
                      known);
    } else if (conflict->kind == CONFLICT_ABSENT) {
        append_format(to,
                      " was absent in a read that ended at %.6f s: #%u was there by %.6f s, and "
                      "no delete can stand between",
                      asked, conflict->value, known);
    } else {
        append_format(to, " went back: #%u was there by %.6f s and again at %.6f s, and ",
                      conflict->value, known, asked);
        if (conflict->other != 0)
            append_format(to, "#%u came in between", conflict->other);
        else
            text_append(to, "it was absent in between");
    }
}

/* Lists of known failures name a conflict by these texts. */
static void take_rule(struct violation *violation, const struct order_conflict *conflict) {
    if (conflict->kind == CONFLICT_UNEXPLAINED)
        violation_take_rule(violation,
                            "no order explains %s, begun at %f s, beside the commands before it");
    else if (conflict->kind == CONFLICT_EARLY)
        violation_take_rule(violation,
                            "a read of %s gave #%u and ended at %f s, before that was written");
    else if (conflict->kind == CONFLICT_ABSENT)
        violation_take_rule(violation, "%s was absent in a read that ended at %f s: #%u was there "
                                       "by %f s, and no delete can stand between");
    else
        violation_take_rule(violation, "%s went back: #%u was there by %f s and again at %f s, "
                                       "and %s in between");
}

enum order_verdict oracle_check_order(struct history *history, struct ordered_command *commands,
                                      uint32_t count, struct instant now) {
    struct order_conflict conflict;
    enum order_verdict verdict = command_order_find(commands, count, &conflict);
    if (verdict != ORDER_NONE)
        return verdict;
    const struct logged_operation *operation =
        &history->log->operations[history->log->moments[commands[conflict.culprit].from]];
    struct buffer text = {0};
    if (conflict.kind == CONFLICT_UNEXPLAINED) {
        append_unexplained(history, operation, &text);
        conflict.value = operation->write;
        conflict.other = operation->shown.write;
    } else {
        append_conflict(history, operation->key, &conflict, &text);
    }
    struct violation *violation =
        VIOLATION(ORACLE_LINEARIZABILITY, now, .key = named(operation->key),
                  .writes = {conflict.value, conflict.other});
    take_rule(violation, &conflict);
    history_fail(history, violation, "%.*s", (int)text.size, (const char *)text.data);
    buffer_deinit(&text);
    return verdict;
}

enum order_verdict oracle_check_commands(struct history *history, const struct clock_bounds *clocks,
                                         const uint32_t *operations, uint32_t count,
                                         struct span span, struct instant now) {
    const struct operation_log *log = history->log;
    struct ordered_command *commands = memory_allocate_zeroed(count + 1, sizeof *commands);
    uint32_t taken = 0;
    for (uint32_t i = 0; i < count && log->operations[operations[i]].begun < span.until; i++)
        taken += oracle_describe_command(history, clocks, &log->operations[operations[i]], span,
                                         &commands[taken]);
    enum order_verdict verdict = oracle_check_order(history, commands, taken, now);
    memory_release(commands);
    return verdict;
}

/* --- backups ---------------------------------------------------------------------------------- */

/* The last increment that has ended before that time. Null if there is none, or if anything but
 * increments may have followed it. */
static const struct logged_operation *last_increment(const struct history *history, uint32_t key,
                                                     uint64_t before) {
    const struct logged_operation *last = NULL, *operation = history->log->operations;
    uint64_t others_ended = 0;
    for (; operation < history->log->operations + history->log->count; operation++) {
        const struct write_record *write = &history->writes[operation->write];
        if (operation->key != key || operation->write == 0 || operation->end == OPERATION_FAILED ||
            write->is_declined)
            continue;
        bool is_done = operation->end == OPERATION_DONE;
        if (write->action != ACTION_INCR || write->amount < 0)
            others_ended =
                larger_of(others_ended, is_done && write->ttl == 0 ? operation->ended : UINT64_MAX);
        else if (is_done && operation->ended < before && operation->shown.is_number)
            last = operation;
    }
    return last != NULL && last->begun > others_ended ? last : NULL;
}

void oracle_check_backed_up_counter(struct history *history, uint32_t key, struct shown held,
                                    struct instant began, struct instant now) {
    if (!truth_consensus_holds(history, key))
        return;
    const struct logged_operation *last = last_increment(history, key, began.nanoseconds);
    bool is_promised = false;
    struct span span;
    for (uint32_t i = 0; last != NULL && truth_consensus_span(history, key, i, &span); i++)
        is_promised = span.from <= last->begun && span.until == UINT64_MAX;
    if (!is_promised ||
        (held.is_number && held.write == last->shown.write && held.sum >= last->shown.sum))
        return;
    struct buffer name = {0};
    history_key_text(history, key, &name);
    history_fail(history,
                 VIOLATION(ORACLE_LOST_WRITES, now, .key = named(key), .writes = {last->write},
                           .rule = "a backup lacks an increment"),
                 "increment #%u of %.*s was acknowledged at %.6f s, and the backup lacks it",
                 last->write, (int)name.size, (const char *)name.data, (double)last->ended / 1e9);
    buffer_deinit(&name);
}
