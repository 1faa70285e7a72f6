#include "harness/judge/history.h"

#include "engine/base/text.h"
#include "harness/judge/oracle.h"
#include "harness/judge/oracle_updates.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>

enum { MILLION = 1000000 };

static void assign_keys(struct history *history) {
    const struct scenario *scenario = history->scenario;
    uint32_t client = 0;
    for (uint32_t i = 0; i < scenario->group_count; i++) {
        const struct client_group *group = &scenario->groups[i];
        uint32_t largest = group->keys;
        history->group_key_first[i] = history->key_count;
        bool shared = false;
        for (uint32_t j = 0; j < scenario->group_count; j++) {
            if (strcmp(scenario->groups[j].key_prefix, group->key_prefix) != 0)
                continue;
            if (j < i && !shared) {
                history->group_key_first[i] = history->group_key_first[j];
                shared = true;
            }
            largest = scenario->groups[j].keys > largest ? scenario->groups[j].keys : largest;
        }
        history->key_count += shared ? 0 : largest;
        for (uint32_t j = 0; j < group->count; j++)
            history->client_group[client++] = (uint16_t)i;
    }
}

/* How far the scenario itself sets the clocks apart. */
static uint64_t configured_clock_error(const struct scenario *scenario) {
    int64_t least = INT64_MAX, most = INT64_MIN;
    for (uint32_t i = 0; i < scenario->cluster.node_count; i++) {
        const struct clock_settings *clock = &scenario->cluster.nodes[i].clock;
        int64_t drift = clock->drift_per_million;
        int64_t span = (int64_t)(scenario->duration.nanoseconds / MILLION) * drift / MILLION;
        int64_t offset = clock->offset_milliseconds;
        int64_t low = span < 0 ? offset + span : offset, high = span > 0 ? offset + span : offset;
        least = low < least ? low : least;
        most = high > most ? high : most;
    }
    /* Two milliseconds: wall clocks count in them. */
    return (uint64_t)(most - least + 2) * MILLION;
}

/* Whether no read may miss what an earlier one has shown. Local reads promise that only within a
 * data centre. Where writes are local too, reads are judged only if all clients speak to one data
 * centre, so the promise holds there. */
static bool keeps_what_was_shown(const struct keyspace_config *keyspace) {
    return keyspace->strict &&
           (keyspace->r_place != QUORUM_LOCAL || keyspace->w_place == QUORUM_LOCAL);
}

struct history *history_create(const struct scenario *scenario) {
    struct history *history = calloc(1, sizeof *history);
    CHECK(history != NULL);
    history->scenario = scenario;
    assign_keys(history);
    history->keys = calloc(history->key_count + 1, sizeof *history->keys);
    history->sessions = calloc(HISTORY_SESSIONS, sizeof *history->sessions);
    history->losses = calloc(HISTORY_LOSSES_MAX, sizeof *history->losses);
    history->write_capacity = 1024;
    history->writes = calloc(history->write_capacity, sizeof *history->writes);
    history->write_count = 1;
    history->seen_capacity = history->stack_capacity = 1024;
    history->seen = calloc(history->seen_capacity, sizeof *history->seen);
    history->stack = calloc(history->stack_capacity, sizeof *history->stack);
    history->pauses = calloc(HISTORY_PAUSES_MAX, sizeof *history->pauses);
    CHECK(history->pauses != NULL);
    CHECK(history->keys != NULL && history->sessions != NULL && history->losses != NULL &&
          history->writes != NULL && history->seen != NULL && history->stack != NULL);
    history->clock_error = configured_clock_error(scenario);
    history->updates = scenario_has_updates(scenario) ? updates_create(history) : NULL;
    history->reads_stay = scenario->expect.modes[ORACLE_REGULAR_READS] == ORACLE_CHECKED;
    history->expects_answers = oracle_expects_answers(scenario);
    history->keys_stay = scenario_keys_stay(scenario);
    history->serving_machines = scenario_count_machines(
        &scenario->cluster, UINT64_MAX >> (SCENARIO_NODES_MAX - scenario->cluster.founder_count));
    for (uint32_t i = 0; i < scenario->cluster.node.keyspace_count; i++) {
        history->reads_stay =
            history->reads_stay && keeps_what_was_shown(&scenario->cluster.keyspaces[i]);
        if (scenario->cluster.keyspaces[i].strict &&
            scenario->expect.modes[ORACLE_LINEARIZABILITY] != ORACLE_OFF)
            history_keep_log(history);
    }
    for (uint32_t i = 0; i < scenario->fault_count; i++) {
        const struct scenario_cluster *changed = scenario->faults[i].cluster;
        for (uint32_t j = 0; changed != NULL && j < changed->node.keyspace_count; j++)
            history->reads_stay =
                history->reads_stay && keeps_what_was_shown(&changed->keyspaces[j]);
    }
    return history;
}

void history_destroy(struct history *history) {
    if (history == NULL)
        return;
    updates_destroy(history);
    free(history->keys);
    free(history->sessions);
    free(history->losses);
    free(history->pauses);
    free(history->departures);
    free(history->writes);
    free(history->seen);
    free(history->stack);
    if (history->log != NULL)
        operation_log_deinit(history->log);
    free(history->log);
    free(history);
}

void history_keep_log(struct history *history) {
    if (history->log == NULL)
        history->log = calloc(1, sizeof *history->log);
    CHECK(history->log != NULL);
}

const char *history_command(const struct history *history,
                            const struct logged_operation *operation) {
    if (operation->write != 0)
        return action_command(history->writes[operation->write].action);
    return operation->asks_ttl ? "PTTL" : operation->one_winner ? "GET" : "DGET";
}

void history_key_text(const struct history *history, uint32_t key, struct buffer *to) {
    const struct scenario *scenario = history->scenario;
    uint32_t found = 0;
    for (uint32_t i = 0; i < scenario->group_count; i++) {
        if (history->group_key_first[i] <= key &&
            history->group_key_first[i] >= history->group_key_first[found])
            found = i;
    }
    text_append(to, scenario->groups[found].key_prefix);
    text_append_u64(to, key - history->group_key_first[found]);
}

void history_fail(struct history *history, enum oracle oracle, struct instant now,
                  const char *format, ...) {
    if (history->verdict.failed || history->scenario->expect.modes[oracle] != ORACLE_CHECKED)
        return;
    history->verdict.failed = true;
    history->verdict.oracle = oracle;
    history->verdict.at = now.nanoseconds;
    va_list arguments;
    va_start(arguments, format);
    vsnprintf(history->verdict.sentence, sizeof history->verdict.sentence, format, arguments);
    va_end(arguments);
}

void history_count(struct history *history, uint32_t client, enum figure figure, uint64_t more) {
    history->figures[figure] += more;
    if (figure < FIGURE_GROUP_COUNT)
        history->group_figures[history->client_group[client]][figure] += more;
}

void history_raise(struct history *history, uint32_t client, enum figure figure, uint64_t value) {
    CHECK(figure < FIGURE_GROUP_COUNT);
    uint64_t *of_group = &history->group_figures[history->client_group[client]][figure];
    *of_group = value > *of_group ? value : *of_group;
    history->figures[figure] = value > history->figures[figure] ? value : history->figures[figure];
}

static void count_attempt(struct history *history, uint32_t client, bool writes, bool failed) {
    uint32_t group = history->client_group[client];
    history_count(history, client, FIGURE_OPERATIONS, 1);
    if (history->faults_active == 0)
        return;
    history->attempts_in_faults[group][writes]++;
    history->failures_in_faults[group][writes] += failed;
}

/* --- writes ----------------------------------------------------------------------------------- */

static uint32_t keep_seen(struct history *history, const struct id_set *seen) {
    if (history->seen_count + seen->count > history->seen_capacity) {
        history->seen_capacity = history->seen_capacity * 2 + seen->count;
        history->seen = realloc(history->seen, history->seen_capacity * sizeof *history->seen);
        CHECK(history->seen != NULL);
    }
    uint32_t from = history->seen_count;
    for (uint32_t i = 0; i < seen->count; i++)
        history->seen[history->seen_count++] = seen->ids[i];
    return from;
}

static enum client_action action_of(const struct write_request *request) {
    if (request->action >= ACTION_FIRST_OF_TYPES)
        return request->action;
    if (request->blind)
        return request->deletes ? ACTION_REMOVE : ACTION_SET;
    return request->deletes ? ACTION_DELETE : ACTION_PUT;
}

static uint32_t add_write(struct history *history, const struct write_request *request,
                          const struct id_set *seen, struct instant now) {
    CHECK(request->key < history->key_count);
    if (history->write_count == history->write_capacity) {
        history->write_capacity *= 2;
        history->writes =
            realloc(history->writes, history->write_capacity * sizeof *history->writes);
        CHECK(history->writes != NULL);
    }
    uint32_t id = history->write_count++;
    struct key_record *key = &history->keys[request->key];
    enum client_action action = action_of(request);
    uint32_t *last = action_is(action, ACTION_MINTS) ? &key->last_write : &key->last_update;
    bool is_update = action_is(action, ACTION_ADDS | ACTION_DATES | ACTION_CONDITIONAL);
    history->writes[id] = (struct write_record){.begun = now.nanoseconds,
                                                .completed = UINT64_MAX,
                                                .ended = UINT64_MAX,
                                                .visible = UINT64_MAX,
                                                .amount = request->amount,
                                                .ttl = request->ttl,
                                                .key = request->key,
                                                .seen_from = keep_seen(history, seen),
                                                .seen_count = (uint16_t)seen->count,
                                                .previous = *last,
                                                .previous_delete = key->last_delete,
                                                .context_at = request->context_at,
                                                .client = (uint16_t)request->client,
                                                .outcome = WRITE_UNDER_WAY,
                                                .action = (uint8_t)action,
                                                .copies = request->copies,
                                                .durable_copies = request->durable_copies,
                                                .owners = request->owners,
                                                .node = request->node,
                                                .deletes = request->deletes,
                                                .blind = request->blind,
                                                .is_update = is_update};
    history->figures[FIGURE_KEYS] += !history_was_written(history, request->key);
    *last = id;
    key->write_count++;
    key->has_blind_write |= request->blind;
    key->has_updates |= action >= ACTION_FIRST_OF_TYPES || request->ttl != 0;
    if (request->deletes)
        key->last_delete = id;
    return id;
}

uint32_t history_begin_write(struct history *history, const struct write_request *request,
                             const struct id_set *seen, struct instant now) {
    uint32_t id = add_write(history, request, seen, now);
    operation_log_begin(history->log, &(struct logged_operation){.begun = now.nanoseconds,
                                                                 .client = request->client,
                                                                 .key = request->key,
                                                                 .node = request->node,
                                                                 .write = id});
    updates_begin_write(history, id);
    return id;
}

static struct session_record *session_of(const struct history *history, uint32_t client,
                                         uint32_t key) {
    uint32_t slot = (client * 2654435761u ^ key * 2246822519u) >> 7 & (HISTORY_SESSIONS - 1);
    return &history->sessions[slot];
}

/* The entry of this client and key. When another pair had it, it is emptied. */
static struct session_record *claim_session(struct history *history, uint32_t client,
                                            uint32_t key) {
    struct session_record *session = session_of(history, client, key);
    if (session->client_and_one != client + 1 || session->key != key)
        *session = (struct session_record){.client_and_one = client + 1, .key = key};
    return session;
}

static void join_frontier(struct history *history, uint32_t id) {
    struct key_record *key = &history->keys[history->writes[id].key];
    uint32_t kept = 0;
    for (uint32_t i = 0; i < key->frontier_count; i++) {
        uint32_t old = key->frontier[i];
        if (old == id || history_may_cover(history, old, id))
            return;
        if (!history_may_cover(history, id, old))
            key->frontier[kept++] = old;
    }
    if (kept == FRONTIER_MAX) {
        memmove(key->frontier, key->frontier + 1, (FRONTIER_MAX - 1) * sizeof key->frontier[0]);
        kept--;
    }
    key->frontier[kept++] = id;
    key->frontier_count = kept;
}

static enum operation_end end_of(enum write_outcome outcome) {
    return outcome == WRITE_ACKNOWLEDGED  ? OPERATION_DONE
           : outcome == WRITE_NOT_WRITTEN ? OPERATION_FAILED
                                          : OPERATION_IN_DOUBT;
}

static void end_write(struct history *history, uint32_t id, enum write_outcome outcome,
                      const struct write_answer *answer, struct instant now) {
    CHECK(id > 0 && id < history->write_count && outcome != WRITE_UNDER_WAY);
    struct write_record *write = &history->writes[id];
    CHECK(write->outcome == WRITE_UNDER_WAY);
    write->outcome = (uint8_t)(answer->is_declined ? WRITE_NOT_WRITTEN : outcome);
    write->is_declined = answer->is_declined;
    write->met_text = action_is(write->action, ACTION_ADDS) && answer->tells &&
                      !answer->shown.is_number;
    write->adrift = write->is_update && outcome == WRITE_IN_DOUBT;
    write->ended = now.nanoseconds;
    operation_log_end(history->log, write->client, end_of(outcome), NULL, now);
    count_attempt(history, write->client, true, outcome != WRITE_ACKNOWLEDGED);
    if (outcome == WRITE_NOT_WRITTEN)
        history_count(history, write->client, FIGURE_WRITES_REFUSED, 1);
    if (outcome == WRITE_IN_DOUBT)
        history_count(history, write->client, FIGURE_WRITES_IN_DOUBT, 1);
    if (write->outcome == WRITE_NOT_WRITTEN && write->visible != UINT64_MAX)
        history_fail(history, ORACLE_PHANTOM_VALUES, now,
                     "write #%u was seen by a reader, and then its own client was told that "
                     "nothing had been written",
                     id);
    updates_end_write(history, id, answer, now);
    if (outcome != WRITE_ACKNOWLEDGED)
        return;
    history_count(history, write->client, FIGURE_WRITES, 1);
    history_count(history, write->client, FIGURE_WRITES_DECLINED, answer->is_declined);
    histogram_add(&history->write_latency[history->client_group[write->client]],
                  now.nanoseconds - write->begun);
    if (answer->is_declined)
        return;
    write->completed = now.nanoseconds;
    if (!action_is(write->action, ACTION_MINTS))
        return;
    struct session_record *session = claim_session(history, write->client, write->key);
    session->last_write = id;
    join_frontier(history, id);
}

void history_end_write(struct history *history, uint32_t id, enum write_outcome outcome,
                       struct instant now) {
    end_write(history, id, outcome, &(struct write_answer){0}, now);
}

void history_answer_write(struct history *history, uint32_t id, const struct write_answer *answer,
                          struct instant now) {
    struct id_set shown = {.count = answer->shown.write != 0, .ids = {answer->shown.write}};
    (void)history_admit(history, history->writes[id].key, &shown, now);
    end_write(history, id, WRITE_ACKNOWLEDGED, answer, now);
}

/* --- reads ------------------------------------------------------------------------------------ */

void history_begin_read(const struct history *history, struct read_record *read,
                        const struct read_request *request, struct instant now) {
    const struct key_record *record = &history->keys[request->key];
    const struct session_record *session = session_of(history, request->client, request->key);
    bool own = session->client_and_one == request->client + 1 && session->key == request->key;
    read->begun = now.nanoseconds;
    read->client = request->client;
    read->key = request->key;
    read->node = request->node;
    read->unasked = request->unasked;
    read->one_winner = request->one_winner;
    read->frontier_count = record->frontier_count;
    memcpy(read->frontier, record->frontier, record->frontier_count * sizeof record->frontier[0]);
    read->own_write = own ? session->last_write : 0;
    read->read_count = own ? session->read_count : 0;
    memcpy(read->reads, session->reads, sizeof read->reads);
    operation_log_begin(history->log,
                        &(struct logged_operation){.begun = now.nanoseconds,
                                                   .client = request->client,
                                                   .key = request->key,
                                                   .node = request->node,
                                                   .one_winner = request->one_winner,
                                                   .asks_ttl = request->asks_ttl});
}

void history_read_failed(struct history *history, const struct read_record *read,
                         struct instant now) {
    operation_log_end(history->log, read->client, OPERATION_FAILED, NULL, now);
    count_attempt(history, read->client, false, true);
    history_count(history, read->client, FIGURE_READS_FAILED, 1);
}

void history_end_read_unseen(struct history *history, const struct read_record *read,
                             struct instant now) {
    operation_log_end(history->log, read->client, OPERATION_FAILED, NULL, now);
    count_attempt(history, read->client, false, false);
    history_count(history, read->client, FIGURE_READS, 1);
}

void history_end_ttl_read(struct history *history, const struct read_record *read, int64_t ttl,
                          struct instant now) {
    operation_log_end(history->log, read->client, OPERATION_DONE, NULL, now);
    count_attempt(history, read->client, false, false);
    history_count(history, read->client, FIGURE_READS, 1);
    histogram_add(&history->read_latency[history->client_group[read->client]],
                  now.nanoseconds - read->begun);
    oracle_model_ttl(history, read, ttl, now);
}

static void remember_read(struct history *history, const struct read_record *read,
                          const struct id_set *ids) {
    struct session_record *session = claim_session(history, read->client, read->key);
    uint32_t room = sizeof session->reads / sizeof session->reads[0];
    session->read_count = ids->count < room ? ids->count : room;
    memcpy(session->reads, ids->ids, session->read_count * sizeof ids->ids[0]);
}

void history_end_read(struct history *history, const struct read_record *read,
                      const struct id_set *ids, struct instant now) {
    operation_log_end(history->log, read->client, OPERATION_DONE, ids, now);
    count_attempt(history, read->client, false, false);
    history_count(history, read->client, FIGURE_READS, 1);
    histogram_add(&history->read_latency[history->client_group[read->client]],
                  now.nanoseconds - read->begun);
    if (!history_admit(history, read->key, ids, now))
        return;
    history_raise(history, read->client, FIGURE_SIBLINGS_MAX, ids->count);
    oracle_check_read(history, read, ids, now);
    remember_read(history, read, ids);
    /* Strict reads repair before they answer, so a read must not miss what an earlier one has
     * shown. */
    if (history->reads_stay && !read->one_winner) {
        for (uint32_t i = 0; i < ids->count; i++)
            join_frontier(history, ids->ids[i]);
    }
}

void history_saw_phantom(struct history *history, uint32_t key, struct bytes value,
                         struct instant now) {
    struct buffer shown = {0};
    history_key_text(history, key, &shown);
    text_append(&shown, ": '");
    text_append_quoted(&shown, value, 60);
    history_fail(history, ORACLE_PHANTOM_VALUES, now,
                 "nobody wrote the value that came back for %.*s'", (int)shown.size,
                 (const char *)shown.data);
    buffer_deinit(&shown);
}

bool history_admit(struct history *history, uint32_t key, const struct id_set *ids,
                   struct instant now) {
    for (uint32_t i = 0; i < ids->count; i++) {
        uint32_t id = ids->ids[i];
        struct write_record *write = id < history->write_count ? &history->writes[id] : NULL;
        if (id == 0 || write == NULL || write->key != key ||
            !action_is(write->action, ACTION_VALUE)) {
            history_fail(history, ORACLE_PHANTOM_VALUES, now,
                         "write #%u came back for key %u, and no such write was ever issued", id,
                         key);
            return false;
        }
        if (write->outcome == WRITE_NOT_WRITTEN) {
            history_fail(history, ORACLE_PHANTOM_VALUES, now,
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
