/* The history is told of reads, and of the values that they show. */
#include "harness/judge/record/history_internal.h"

#include "engine/base/text.h"
#include "harness/judge/oracles/applications.h"
#include "harness/judge/oracles/oracle.h"
#include "harness/judge/oracles/oracle_updates.h"
#include "harness/judge/record/figure_witnesses.h"
#include "harness/judge/record/key_promises.h"
#include "harness/judge/truth/truth_notes.h"

void history_begin_read(const struct history *history, struct read_record *read,
                        const struct read_request *request, struct instant now) {
    const struct key_record *record = &history->keys[request->key];
    const struct session_record *session =
        history_session_of(history, request->client, request->key);
    bool own = session->client_and_one == request->client + 1 && session->key == request->key;
    read->begun = now.nanoseconds;
    read->client = request->client;
    read->key = request->key;
    read->node = request->node;
    read->unasked = request->unasked;
    read->one_winner = request->one_winner;
    read->ttl_form = request->ttl_form;
    read->frontier_count = record->frontier_count;
    memcpy(read->frontier, record->frontier, record->frontier_count * sizeof record->frontier[0]);
    read->newest_plain = record->newest_plain;
    read->shown = (struct shown){0};
    read->own_write = own ? session->last_write : 0;
    read->read_count = own ? session->read_count : 0;
    memcpy(read->reads, session->reads, sizeof read->reads);
    read->is_update = request->is_update;
    if (request->is_update)
        return;
    history_log_begin(history, request->client, now,
                      (struct logged_operation){.key = request->key,
                                                .node = request->node,
                                                .one_winner = request->one_winner,
                                                .asks_ttl = request->asks_ttl,
                                                .watches = request->watches,
                                                .ttl_form = (uint8_t)request->ttl_form});
}

void history_note_shown(struct history *history, uint32_t client, const struct shown *shown) {
    if (history->log != NULL)
        history->log->operations[history->log->latest[client]].shown = *shown;
}

void history_read_failed(struct history *history, const struct read_record *read,
                         struct instant now) {
    history_log_end(history, read->client, OPERATION_FAILED, NULL, now);
    history_count(history, read->client, FIGURE_READS_FAILED, 1);
}

void history_end_read_unseen(struct history *history, const struct read_record *read,
                             struct instant now) {
    history_log_end(history, read->client, OPERATION_FAILED, NULL, now);
    history_count(history, read->client, FIGURE_READS, 1);
}

void history_end_ttl_read(struct history *history, const struct read_record *read, int64_t ttl,
                          struct instant now) {
    truth_guess_fallback(history, read->key, read->begun, now.nanoseconds);
    history_log_end(history, read->client, OPERATION_DONE, NULL, now);
    history_note_shown(history, read->client, &(struct shown){.exists = ttl != -2, .sum = ttl});
    history_count(history, read->client, FIGURE_READS, 1);
    histogram_add(&history->read_latency[history->client_group[read->client]],
                  now.nanoseconds - read->begun);
    oracle_check_told(history, read, ttl, now);
    oracle_model_ttl(history, read, ttl, now);
}

static void remember_read(struct history *history, const struct read_record *read,
                          const struct id_set *ids) {
    struct session_record *session = history_claim_session(history, read->client, read->key);
    history->group_reads[history->client_group[read->client]]++;
    uint32_t room = sizeof session->reads / sizeof session->reads[0];
    session->read_count = ids->count < room ? ids->count : room;
    memcpy(session->reads, ids->ids, session->read_count * sizeof ids->ids[0]);
}

void history_end_read(struct history *history, const struct read_record *read,
                      const struct id_set *ids, struct instant now) {
    truth_guess_fallback(history, read->key, read->begun, now.nanoseconds);
    history_log_end(history, read->client, OPERATION_DONE, ids, now);
    history_note_shown(history, read->client, &read->shown);
    history_count(history, read->client, FIGURE_READS, 1);
    histogram_add(&history->read_latency[history->client_group[read->client]],
                  now.nanoseconds - read->begun);
    if (!history_admit(history, read->key, ids, now))
        return;
    if (ids->count == 0 && !read->shown.exists) {
        history->figures[FIGURE_READS_EMPTY]++;
        figure_witness_offer(history,
                             witness_of_read(read, FIGURE_READS_EMPTY, "found no value", 0, now));
    }
    figure_witness_raise(history,
                         witness_of_read(read, FIGURE_SIBLINGS_MAX, "had the most values", 0, now),
                         ids->count);
    oracle_check_read(history, read, ids, now);
    remember_read(history, read, ids);
    applications_end_read(history, read, ids, now);
    /* Strict reads repair before they answer, so a read must not miss what an earlier one has
     * shown. */
    for (uint32_t i = 0; !read->one_winner && i < ids->count; i++) {
        if (promises_lasting_read(history, read, ids->ids[i]))
            history_join_frontier(history, ids->ids[i]);
    }
}

void history_end_read_of_update(struct history *history, const struct read_record *read,
                                struct instant now) {
    struct id_set ids = {.count = read->shown.write != 0, .ids = {read->shown.write}};
    bool says_siblings = read->shown.exists && ids.count == 0 && !read->shown.is_number;
    if (says_siblings || !history_admit(history, read->key, &ids, now))
        return;
    oracle_check_read(history, read, &ids, now);
    remember_read(history, read, &ids);
}

void history_saw_phantom(struct history *history, uint32_t key, struct bytes value,
                         struct instant now) {
    struct buffer shown = {0};
    history_key_text(history, key, &shown);
    text_append(&shown, ": '");
    text_append_quoted(&shown, value, 60);
    history_fail(history, VIOLATION(ORACLE_PHANTOM_VALUES, now, .key = named(key)),
                 "nobody wrote the value that came back for %.*s'", (int)shown.size,
                 (const char *)shown.data);
    buffer_deinit(&shown);
}
