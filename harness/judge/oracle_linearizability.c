/* At the end of a run: whether there is an order that explains everything that clients saw of a
 * key. */
#include "harness/judge/oracle.h"
#include "harness/judge/register_order.h"

#include <stdio.h>
#include <stdlib.h>

/* The operations of a log, key by key. */
struct by_key {
    uint32_t *operations;
    uint32_t *ends; /* [key]: where the key's operations end, and those of the next begin */
    struct register_operation *judged;
};

static void sort_by_key(const struct history *history, struct by_key *by_key) {
    const struct operation_log *log = history->log;
    *by_key = (struct by_key){.operations = calloc(log->count + 1, sizeof *by_key->operations),
                              .ends = calloc(history->key_count + 1, sizeof *by_key->ends),
                              .judged = calloc(log->count + 1, sizeof *by_key->judged)};
    CHECK(by_key->operations != NULL && by_key->ends != NULL && by_key->judged != NULL);
    for (uint32_t i = 0; i < log->count; i++)
        by_key->ends[log->operations[i].key + 1]++;
    for (uint32_t key = 0; key < history->key_count; key++)
        by_key->ends[key + 1] += by_key->ends[key];
    for (uint32_t i = 0; i < log->count; i++)
        by_key->operations[by_key->ends[log->operations[i].key]++] = i;
}

/* What a local read has shown, another data centre may not have. */
static bool promises_order(const struct keyspace_config *keyspace) {
    return keyspace->strict && !keyspace->sloppy && keyspace->r_place != QUORUM_LOCAL &&
           keyspace->r + keyspace->w > keyspace->n && 2 * keyspace->w > keyspace->n;
}

/* Nodes that get other settings one after the other may have any two at once. What a map changes
 * goes through phases, so that each promise by itself is enough. */
static bool all_promise_order(const struct scenario *scenario, struct bytes key) {
    bool all = promises_order(scenario_keyspace_of(&scenario->cluster, key));
    for (uint32_t i = 0; i < scenario->fault_count && all; i++) {
        const struct scenario_fault *fault = &scenario->faults[i];
        all = fault->cluster == NULL || (fault->kind == FAULT_KEYSPACES &&
                                         promises_order(scenario_keyspace_of(fault->cluster, key)));
    }
    return all;
}

/* Whether reads of the key must meet what was written and shown before. */
static bool keyspace_promises_order(const struct history *history, uint32_t key,
                                    struct keyspace_config *keyspace) {
    struct buffer text = {0};
    history_key_text(history, key, &text);
    *keyspace = scenario_least_keyspace(history->scenario, buffer_bytes(&text));
    bool promised =
        promises_order(keyspace) || all_promise_order(history->scenario, buffer_bytes(&text));
    buffer_deinit(&text);
    return promised;
}

/* The one race that the guarantees leave open: a reader may have superseded only the first copy. */
void oracle_note_repeat(struct history *history, uint32_t id) {
    struct keyspace_config keyspace;
    if (id == 0 || id >= history->write_count)
        return;
    struct write_record *write = &history->writes[id];
    bool is_strict =
        keyspace_promises_order(history, write->key, &keyspace) && 2 * write->copies > keyspace.n;
    write->is_repeated = !is_strict && history->keys[write->key].has_blind_write;
}

static bool write_is_plain(const struct history *history, const struct logged_operation *operation,
                           const struct keyspace_config *keyspace) {
    const struct client_group *group =
        &history->scenario->groups[history->client_group[operation->client]];
    if (group->r != 0 || group->w != 0 || history->keys[operation->key].has_updates ||
        operation->asks_ttl)
        return false;
    if (operation->write == 0 || operation->end == OPERATION_FAILED)
        return true;
    return history->writes[operation->write].blind &&
           !history_may_miss(history, operation->write, keyspace->n - keyspace->r);
}

/* The operations of one key: by_key->operations[from] up to [until]. */
struct key_operations {
    uint32_t key, from, until;
    struct keyspace_config keyspace;
};

static struct register_operation judged_as(const struct history *history,
                                           const struct logged_operation *operation) {
    struct register_operation judged = {.from = operation->from,
                                        .until = operation->end == OPERATION_DONE ? operation->until
                                                                                  : REGISTER_OPEN,
                                        .writes = operation->write != 0};
    if (operation->write == 0)
        judged.value = operation->id_count == 0 ? 0 : history->log->ids[operation->ids_from];
    else if (!history->writes[operation->write].deletes)
        judged.value = operation->write;
    return judged;
}

/* Fills in by_key->judged. False when the key's history is not that of a register, or nobody wrote
 * to it. */
static bool gather(const struct history *history, struct by_key *by_key,
                   const struct key_operations *of, uint32_t *count) {
    bool is_written = false;
    *count = 0;
    for (uint32_t i = of->from; i < of->until; i++) {
        const struct logged_operation *operation = &history->log->operations[by_key->operations[i]];
        bool writes = operation->write != 0;
        if (!write_is_plain(history, operation, &of->keyspace))
            return false;
        if (operation->end == OPERATION_FAILED || operation->id_count > 1 ||
            (!writes && operation->end != OPERATION_DONE))
            continue;
        by_key->judged[(*count)++] = judged_as(history, operation);
        is_written = is_written || writes;
    }
    return is_written;
}

static double seconds_at(const struct operation_log *log, uint32_t moment) {
    const struct logged_operation *operation = &log->operations[log->moments[moment]];
    return (double)(operation->from == moment ? operation->begun : operation->ended) / 1e9;
}

static void report(struct history *history, uint32_t key, const struct register_conflict *conflict,
                   struct instant now) {
    struct buffer name = {0};
    char other[32] = "it was absent";
    history_key_text(history, key, &name);
    buffer_put_u8(&name, 0);
    double known = seconds_at(history->log, conflict->known);
    double asked = seconds_at(history->log, conflict->asked);
    if (conflict->other != 0)
        snprintf(other, sizeof other, "#%u came", conflict->other);
    if (conflict->kind == CONFLICT_BETWEEN)
        history_fail(history,
                     VIOLATION(ORACLE_LINEARIZABILITY, now, .key = named(key),
                               .writes = {conflict->value, conflict->other}),
                     "%s went back: #%u was there by %.6f s and again at %.6f s, and %s in between",
                     (const char *)name.data, conflict->value, known, asked, other);
    else if (conflict->kind == CONFLICT_ABSENT)
        history_fail(
            history,
            VIOLATION(ORACLE_LINEARIZABILITY, now, .key = named(key), .writes = {conflict->value}),
            "%s was absent in a read that ended at %.6f s: #%u was there by %.6f s, and "
            "no delete can stand between",
            (const char *)name.data, asked, conflict->value, known);
    else
        history_fail(
            history,
            VIOLATION(ORACLE_LINEARIZABILITY, now, .key = named(key), .writes = {conflict->value}),
            "a read of %s gave #%u and ended at %.6f s, before that was written",
            (const char *)name.data, conflict->value, known);
    buffer_deinit(&name);
}

void oracle_check_linearizability(struct history *history, struct instant now) {
    struct by_key by_key;
    if (history->log == NULL ||
        history->scenario->expect.modes[ORACLE_LINEARIZABILITY] == ORACLE_OFF)
        return;
    sort_by_key(history, &by_key);
    struct key_operations of = {0};
    for (; of.key < history->key_count; of.key++, of.from = of.until) {
        uint32_t count;
        of.until = by_key.ends[of.key];
        if (of.from == of.until || !keyspace_promises_order(history, of.key, &of.keyspace) ||
            !gather(history, &by_key, &of, &count))
            continue;
        struct register_conflict conflict;
        bool has_order = register_has_order(by_key.judged, count, &conflict);
        history->figures[has_order ? FIGURE_KEYS_LINEARIZABLE : FIGURE_KEYS_NOT_LINEARIZABLE]++;
        if (!has_order)
            report(history, of.key, &conflict, now);
    }
    free(by_key.operations);
    free(by_key.ends);
    free(by_key.judged);
}
