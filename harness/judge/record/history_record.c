/* What every part of the judge asks of the history or adds to it: keys, figures, the verdict. */
#include "harness/judge/record/history_internal.h"

#include "engine/base/text.h"
#include "harness/judge/record/figure_witnesses.h"
#include "harness/judge/record/request_log.h"
#include "harness/judge/record/written_value.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>

void history_keep_log(struct history *history) {
    if (history->log == NULL)
        history->log = calloc(1, sizeof *history->log);
    CHECK(history->log != NULL);
}

const char *history_command(const struct history *history,
                            const struct logged_operation *operation) {
    if (operation->write != 0)
        return action_command(history->writes[operation->write].action);
    if (operation->asks_ttl)
        return ttl_spelling_of(operation->ttl_form)->ask;
    return operation->one_winner ? "GET" : "DGET";
}

static uint32_t group_of_key(const struct history *history, uint32_t key) {
    const struct scenario *scenario = history->scenario;
    uint32_t found = 0;
    for (uint32_t i = 0; i < scenario->group_count; i++) {
        if (scenario->groups[i].keys > 0 && history->group_key_first[i] <= key &&
            history->group_key_first[i] >= history->group_key_first[found])
            found = i;
    }
    return found;
}

uint8_t history_key_database(const struct history *history, uint32_t key) {
    return history->scenario->groups[group_of_key(history, key)].database;
}

uint8_t history_key_name(const struct history *history, uint32_t key, struct buffer *to) {
    uint32_t group = group_of_key(history, key);
    text_append(to, history->scenario->groups[group].key_prefix);
    text_append_u64(to, key - history->group_key_first[group]);
    return history->scenario->groups[group].database;
}

void history_full_key(const struct history *history, uint32_t key, struct buffer *to) {
    size_t from = to->size;
    uint8_t database = history_key_name(history, key, to);
    if (database == 0)
        return;
    struct buffer name = {0};
    buffer_append(&name, bytes_slice(buffer_bytes(to), from, to->size - from));
    to->size = from;
    full_key_append((struct key_name){buffer_bytes(&name), database}, to);
    buffer_deinit(&name);
}

void history_key_text(const struct history *history, uint32_t key, struct buffer *to) {
    uint8_t database = history_key_name(history, key, to);
    if (database == 0)
        return;
    text_append(to, "@");
    text_append_u64(to, database);
}

struct named history_find_name(const struct history *history, struct key_name key) {
    struct bytes name = key.name;
    const struct scenario *scenario = history->scenario;
    for (uint32_t i = 0; i < scenario->group_count; i++) {
        struct bytes prefix = bytes_of_text(scenario->groups[i].key_prefix);
        uint64_t number;
        if (scenario->groups[i].database == key.database && bytes_start_with(name, prefix) &&
            text_parse_u64(bytes_slice(name, prefix.size, name.size - prefix.size), &number) &&
            number < scenario->groups[i].keys)
            return named(history->group_key_first[i] + (uint32_t)number);
    }
    return (struct named){0};
}

const struct client_group *history_storer_of(const struct history *history, uint32_t key) {
    for (uint32_t i = 0; i < history->scenario->group_count; i++) {
        if (key - history->group_key_first[i] < history->stored_keys[i])
            return &history->scenario->groups[i];
    }
    return NULL;
}

uint32_t history_write_of(const struct history *history, uint32_t id) {
    uint32_t key = id - WRITTEN_STORED_ID;
    return key < history->key_count ? history->keys[key].stored_write : id;
}

bool history_decode(const struct history *history, struct bytes value, uint32_t key, uint32_t *id) {
    if (!written_value_decode(value, key, id))
        return false;
    *id = history_write_of(history, *id);
    return *id != 0;
}

static void name_key(const struct history *history, struct violation *violation) {
    for (uint32_t i = 0; i < VIOLATION_WRITES_MAX && !violation->key.is_named; i++) {
        if (violation->writes[i] != 0 && violation->writes[i] < history->write_count)
            violation->key = named(history->writes[violation->writes[i]].key);
    }
    if (!violation->key.is_named)
        return;
    struct buffer name = {0};
    history_key_text(history, violation->key.id, &name);
    (void)snprintf(violation->key_name, sizeof violation->key_name, "%.*s", (int)name.size,
                   (const char *)name.data);
    buffer_deinit(&name);
}

enum oracle history_first_demanded(const struct history *history, const enum oracle *oracles) {
    while (*oracles != ORACLE_COUNT && !history_demands(history, *oracles))
        oracles++;
    return *oracles;
}

static bool is_claim(const struct history *history, enum oracle oracle) {
    return oracle == ORACLE_FIGURES || oracle == ORACLE_OBJECTIVES || oracle == ORACLE_REPLIES ||
           oracle == ORACLE_PROGRAMS || oracle == ORACLE_STEP_TIME ||
           expectations_demand(&history->scenario->expect, oracle);
}

/* Replicas that have not converged cannot be judged further. */
static bool lets_run_go_on(const struct history *history, enum oracle oracle) {
    return history->goes_on && oracle != ORACLE_CONVERGENCE &&
           (oracle_class(oracle) == CLASS_COST || oracle_class(oracle) == CLASS_LIVENESS);
}

static bool outranks(enum oracle oracle, const struct verdict *earlier) {
    return !earlier->failed || oracle_class(oracle) > oracle_class(earlier->violation.oracle);
}

/* The finding that is not named stays in the signature where --known could hide it otherwise. */
void history_settle_verdict(struct history *history) {
    struct verdict *verdict = &history->verdict, *lesser = &history->lesser;
    if (!lesser->failed)
        return;
    if (verdict->failed && outranks(verdict->violation.oracle, lesser)) {
        if (lesser->signature.is_claim)
            signature_add(&verdict->signature, &lesser->violation, lesser->sentence);
        return;
    }
    if (verdict->failed && verdict->violation.oracle == ORACLE_CONVERGENCE)
        signature_add(&lesser->signature, &verdict->violation, verdict->sentence);
    *verdict = *lesser;
}

void history_fail(struct history *history, const struct violation *violation, const char *format,
                  ...) {
    /* These are independent of the first violation, which must not hide them if it is known. */
    bool is_bound = violation->oracle == ORACLE_FIGURES || violation->oracle == ORACLE_OBJECTIVES;
    if (is_bound && history->verdict.failed)
        signature_add(&history->verdict.signature, violation, "");
    if (is_bound && history->lesser.failed)
        signature_add(&history->lesser.signature, violation, "");
    if (history->verdict.failed || violation->oracle == ORACLE_COUNT ||
        history->scenario->expect.modes[violation->oracle] != ORACLE_CHECKED)
        return;
    struct verdict *verdict =
        lets_run_go_on(history, violation->oracle) ? &history->lesser : &history->verdict;
    bool needs_model =
        violation->oracle != ORACLE_PHANTOM_VALUES && violation->oracle != ORACLE_PROGRESS;
    if (!outranks(violation->oracle, verdict) ||
        history_excuses(history, EXCUSE_BEYOND_FAULT_MODEL,
                        history->truth.is_beyond_model && needs_model))
        return;
    verdict->failed = true;
    verdict->violation = *violation;
    violation_take_rule(&verdict->violation, format);
    name_key(history, &verdict->violation);
    va_list arguments;
    va_start(arguments, format);
    (void)vsnprintf(verdict->sentence, sizeof verdict->sentence, format, arguments);
    va_end(arguments);
    verdict->signature = (struct signature){.is_claim = is_claim(history, violation->oracle)};
    signature_add(&verdict->signature, &verdict->violation, verdict->sentence);
}

void history_count(struct history *history, uint32_t client, enum figure figure, uint64_t more) {
    history->figures[figure] += more;
    if (figure < FIGURE_GROUP_COUNT)
        history->group_figures[history->client_group[client]][figure] += more;
    if (history->log != NULL && more > 0)
        figure_witness_note_operation(history, figure, client);
}

void history_raise(struct history *history, uint32_t client, enum figure figure, uint64_t value) {
    CHECK(figure < FIGURE_GROUP_COUNT);
    uint64_t *of_group = &history->group_figures[history->client_group[client]][figure];
    *of_group = value > *of_group ? value : *of_group;
    history->figures[figure] = value > history->figures[figure] ? value : history->figures[figure];
}

void history_log_begin(const struct history *history, uint32_t client, struct instant now,
                       struct logged_operation operation) {
    operation.begun = now.nanoseconds;
    operation.client = history->client_owner[client];
    operation.connection = client;
    operation_log_begin(history->log, &operation);
}

void history_log_end(struct history *history, uint32_t client, enum operation_end end,
                     const struct id_set *ids, struct instant now) {
    operation_log_end(history->log, client, end, ids, now);
    history_count_attempt(history, client);
}

void history_count_attempt(struct history *history, uint32_t client) {
    history_count(history, client, FIGURE_OPERATIONS, 1);
    if (history->faults_active > 0)
        history_count(history, client, FIGURE_OPERATIONS_IN_FAULTS, 1);
}

struct session_record *history_session_of(const struct history *history, uint32_t client,
                                          uint32_t key) {
    uint32_t slot = (client * 2654435761u ^ key * 2246822519u) >> 7 & (HISTORY_SESSIONS - 1);
    return &history->sessions[slot];
}

struct session_record *history_claim_session(struct history *history, uint32_t client,
                                             uint32_t key) {
    struct session_record *session = history_session_of(history, client, key);
    if (session->client_and_one != client + 1 || session->key != key)
        *session = (struct session_record){.client_and_one = client + 1, .key = key};
    return session;
}

bool history_admit(struct history *history, uint32_t key, const struct id_set *ids,
                   struct instant now) {
    for (uint32_t i = 0; i < ids->count; i++) {
        uint32_t id = ids->ids[i];
        struct write_record *write = id < history->write_count ? &history->writes[id] : NULL;
        if (id == 0 || write == NULL || write->key != key ||
            !action_is(write->action, ACTION_VALUE)) {
            history_fail(history, VIOLATION(ORACLE_PHANTOM_VALUES, now, .key = named(key)),
                         "write #%u came back for key %u, and no such write was ever issued", id,
                         key);
            return false;
        }
        if (write->outcome == WRITE_NOT_WRITTEN) {
            history_fail(history, VIOLATION(ORACLE_PHANTOM_VALUES, now, .writes = {id}),
                         "write #%u to key %u is there although its client was told that nothing "
                         "was written",
                         id, key);
            return false;
        }
        if (write->visible > now.nanoseconds)
            write->visible = now.nanoseconds;
    }
    return true;
}
