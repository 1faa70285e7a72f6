/* The history is told how writes begin and end. */
#include "harness/judge/record/history_internal.h"
#include "harness/judge/truth/truth_notes.h"

#include "harness/judge/oracles/applications.h"
#include "harness/judge/oracles/oracle_counters.h"
#include "harness/judge/oracles/oracle_updates.h"
#include "harness/judge/record/figure_witnesses.h"
#include "harness/judge/truth/real_time.h"

#include <stdlib.h>

static uint32_t keep_seen(struct history *history, const struct id_set *seen) {
    if (history->seen_count + seen->count > history->seen_capacity) {
        history->seen_capacity = history->seen_capacity * 2 + seen->count;
        void *grown = realloc(history->seen, history->seen_capacity * sizeof *history->seen);
        CHECK(grown != NULL);
        history->seen = grown;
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

/* Of a collection. DDEL has no other spelling, and only a set is removed by a plain DEL. */
static bool is_spelled_as_update(const struct history *history, enum client_action action) {
    return action != ACTION_DELETE &&
           (action != ACTION_REMOVE || history->scenario->spelling != SPELLING_SETS);
}

/* Deletes whose outcome is known leave the list of open ones, so that it stays short. */
static void add_delete(struct history *history, struct key_record *key, uint32_t id) {
    for (uint32_t *link = &key->last_open_delete; *link != 0;) {
        struct write_record *earlier = &history->writes[*link];
        if (write_is_open(earlier))
            link = &earlier->previous_open_delete;
        else
            *link = earlier->previous_open_delete;
    }
    history->writes[id].previous_open_delete = key->last_open_delete;
    key->last_delete = key->last_open_delete = id;
}

static uint32_t add_write(struct history *history, const struct write_request *request,
                          const struct id_set *seen, struct instant now) {
    CHECK(request->key < history->key_count);
    if (history->write_count == history->write_capacity) {
        history->write_capacity *= 2;
        void *grown = realloc(history->writes, history->write_capacity * sizeof *history->writes);
        CHECK(grown != NULL);
        history->writes = grown;
    }
    uint32_t id = history->write_count++;
    struct key_record *key = &history->keys[request->key];
    enum client_action action = action_of(request);
    uint32_t *last = action_is(action, ACTION_MINTS) ? &key->last_write : &key->last_update;
    bool is_update = action_is(action, ACTION_ADDS | ACTION_DATES | ACTION_CONDITIONAL) ||
                     (key->has_ballots && request->blind) ||
                     (key_is_collection(key) && is_spelled_as_update(history, action));
    history->writes[id] = (struct write_record){.begun = now.nanoseconds,
                                                .completed = UINT64_MAX,
                                                .ended = UINT64_MAX,
                                                .visible = UINT64_MAX,
                                                .amount = request->amount,
                                                .expected = request->expected,
                                                .ttl = request->ttl,
                                                .deadline = request->deadline,
                                                .ttl_form = (uint8_t)request->ttl_form,
                                                .expire_if = (uint8_t)request->expire_if,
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
        add_delete(history, key, id);
    return id;
}

uint32_t history_begin_write(struct history *history, const struct write_request *request,
                             const struct id_set *seen, struct instant now) {
    uint32_t id = add_write(history, request, seen, now);
    history_log_begin(
        history, request->client, now,
        (struct logged_operation){.key = request->key, .node = request->node, .write = id});
    real_time_begin_write(history, id);
    oracle_counters_begin(history, id);
    applications_begin_write(history, id);
    updates_begin_write(history, id);
    /* A DSET stores its value whatever the deadline. */
    if (request->deadline != 0 && history->writes[id].action != ACTION_PUT)
        *LIST_ADD(&history->updates->dated) = id;
    return id;
}

/* No client has sent this DEL, so it is neither logged nor counted. */
static void end_as_delete(struct history *history, const struct write_record *write,
                          bool is_answered, struct instant now) {
    struct write_record *deletion = &history->writes[write->as_delete];
    bool is_refused = write->outcome == WRITE_NOT_WRITTEN && !write->is_declined;
    deletion->outcome = is_refused ? WRITE_NOT_WRITTEN : WRITE_IN_DOUBT;
    deletion->adrift = !is_answered;
    deletion->ended = now.nanoseconds;
    updates_end_write(history, write->as_delete, &(struct write_answer){0}, now);
}

static void begin_as_delete(struct history *history, uint32_t id, struct instant now) {
    const struct write_record *write = &history->writes[id];
    struct write_request request = {.client = write->client,
                                    .key = write->key,
                                    .deletes = true,
                                    .blind = true,
                                    .copies = write->copies,
                                    .durable_copies = write->durable_copies,
                                    .owners = write->owners,
                                    .node = write->node};
    uint32_t deletion = add_write(history, &request, &(struct id_set){0}, now);
    history->writes[id].as_delete = deletion;
    history->writes[deletion].is_update = history->writes[id].is_update;
    updates_begin_write(history, deletion);
    if (history->writes[id].outcome != WRITE_UNDER_WAY)
        end_as_delete(history, &history->writes[id], false, now);
}

void history_note_clock(struct history *history, uint32_t node, struct wall_time wall,
                        struct instant now) {
    struct updates *updates = history->updates;
    uint32_t kept = 0;
    for (uint32_t i = 0; i < updates->dated.count; i++) {
        uint32_t id = updates->dated.items[i];
        const struct write_record *write = &history->writes[id];
        /* A linearizable key's owner reads the time, also after the client's node has given up. */
        bool has_owner = history->keys[write->key].has_ballots;
        if (write->outcome != WRITE_UNDER_WAY && !write->adrift &&
            !(has_owner && write->outcome == WRITE_IN_DOUBT))
            continue;
        if ((write->node == node || has_owner) && write->deadline <= wall.milliseconds)
            begin_as_delete(history, id, now);
        else
            updates->dated.items[kept++] = id;
    }
    updates->dated.count = kept;
}

void history_join_frontier(struct history *history, uint32_t id) {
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

static void count_success(struct history *history, uint32_t id, const struct write_answer *answer,
                          struct instant now) {
    const struct write_record *write = &history->writes[id];
    history_count(history, write->client, FIGURE_WRITES, 1);
    if (answer->is_declined)
        figure_witness_count(history, (struct witness){.figure = FIGURE_WRITES_DECLINED,
                                                       .client = write->client,
                                                       .write = id,
                                                       .at = now.nanoseconds});
    histogram_add(&history->write_latency[history->client_group[write->client]],
                  now.nanoseconds - write->begun);
    applications_end_write(history, id, answer, now);
}

static void end_write(struct history *history, uint32_t id, enum write_outcome outcome,
                      const struct write_answer *answer, struct instant now) {
    CHECK(id > 0 && id < history->write_count && outcome != WRITE_UNDER_WAY);
    struct write_record *write = &history->writes[id];
    CHECK(write->outcome == WRITE_UNDER_WAY);
    truth_guess_fallback(history, write->key, write->begun, now.nanoseconds);
    bool may_have_deleted = outcome == WRITE_ACKNOWLEDGED && write->as_delete != 0;
    write->outcome = (uint8_t)(answer->is_declined   ? WRITE_NOT_WRITTEN
                               : may_have_deleted    ? WRITE_IN_DOUBT
                               : write->is_uncounted ? WRITE_ACKNOWLEDGED
                                                     : outcome);
    write->leaves_deadline = answer->leaves_deadline;
    write->is_declined = answer->is_declined;
    write->met_text =
        action_is(write->action, ACTION_ADDS) && answer->tells && !answer->shown.is_number;
    write->adrift = write->is_update && outcome == WRITE_IN_DOUBT;
    write->ended = now.nanoseconds;
    history_log_end(history, write->client, end_of(outcome), NULL, now);
    history_note_shown(history, write->client, &answer->shown);
    if (outcome == WRITE_NOT_WRITTEN)
        history_count(history, write->client, FIGURE_WRITES_REFUSED, 1);
    if (outcome == WRITE_IN_DOUBT)
        history_count(history, write->client, FIGURE_WRITES_IN_DOUBT, 1);
    if (write->outcome == WRITE_NOT_WRITTEN && write->visible != UINT64_MAX)
        history_fail(history, VIOLATION(ORACLE_PHANTOM_VALUES, now, .writes = {id}),
                     "write #%u was seen by a reader, and then its own client was told that "
                     "nothing had been written",
                     id);
    real_time_end_write(history, id);
    updates_end_write(history, id, answer, now);
    oracle_counters_end(history, id, answer, now);
    if (write->as_delete != 0)
        end_as_delete(history, write, outcome != WRITE_IN_DOUBT, now);
    if (outcome == WRITE_ACKNOWLEDGED)
        count_success(history, id, answer, now);
    if (write->outcome != WRITE_ACKNOWLEDGED)
        return;
    write->completed = now.nanoseconds;
    write->met_fallback = history->keys[write->key].hinted_at > write->begun;
    if (!action_is(write->action, ACTION_MINTS))
        return;
    struct session_record *session = history_claim_session(history, write->client, write->key);
    session->last_write = id;
    history_join_frontier(history, id);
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

/* The log is in the order of time, so it has the write just before the key's first use. */
void history_add_stored(struct history *history, const struct write_request *request,
                        struct instant at, struct instant now) {
    CHECK(history_is_untouched(history, request->key) &&
          !history_was_written(history, request->key));
    uint32_t id = add_write(history, request, &(struct id_set){0}, at);
    struct write_record *write = &history->writes[id];
    history->keys[request->key].stored_write = id;
    write->is_stored = true;
    history_log_begin(
        history, request->client, now,
        (struct logged_operation){.key = request->key, .node = request->node, .write = id});
    oracle_counters_begin(history, id);
    updates_begin_write(history, id);
    write->outcome = WRITE_ACKNOWLEDGED;
    write->ended = write->completed = at.nanoseconds;
    operation_log_end(history->log, request->client, OPERATION_DONE, NULL, now);
    real_time_end_write(history, id);
    updates_end_write(history, id, &(struct write_answer){0}, at);
    oracle_counters_end(history, id, &(struct write_answer){0}, at);
    history_join_frontier(history, id);
}
