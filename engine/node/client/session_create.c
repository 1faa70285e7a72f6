/* What a session begins with, and what it gives back at its end. */
#include "engine/base/memory.h"
#include "engine/base/min_max.h"
#include "engine/node/client/commands/key_walk.h"
#include "engine/node/client/session/session.h"
#include "engine/node/client/session_driver.h"

struct session *session_create(struct node *node, struct link_id link, struct bytes remote) {
    struct session *session = memory_allocate_zeroed(1, sizeof *session);
    const struct node_config *config = node_configuration(node);
    session->node = node;
    session->link = link;
    session->place.session = session;
    session->config = config;
    session->stats = node_command_stats(node);
    session->protocol = RESP_2;
    session->user = users_anonymous(node_users(node));
    session->limits = (struct resp_limits){
        .arguments_max = SESSION_ARGUMENTS_MAX,
        .ask_bytes = config->key_bytes_max < config->value_bytes_max ? config->key_bytes_max
                                                                     : config->value_bytes_max,
        .request_bytes_max =
            max_u64(SESSION_REQUEST_BYTES_MIN, SESSION_REQUEST_VALUES * config->value_bytes_max),
    };
    reply_queue_init(&session->queue, config->pipeline_max == 0 ? 1 : config->pipeline_max);
    buffer_append(&session->remote, remote);
    session->connected_at = session->active_at = node_now(node);
    session->was_waited_for = true;
    session->waits.timer_due = INSTANT_NEVER;
    session->reader.slice_ends = SESSION_SLICE_BYTES;
    return session;
}

/* A client that gives up has waited, too: without it, the slowest commands would not count. */
static void count_unanswered(struct session *session) {
    for (uint64_t i = session->queue.head; i < session->queue.tail; i++)
        command_stats_answered(session, reply_queue_slot(&session->queue, i));
    command_stats_settle(session->stats, node_now(session->node));
}

void session_note_gone(struct session *session) {
    if (session->wait == SESSION_WAITS_FOR_TURN || reply_queue_count(&session->queue) > 0)
        node_note_impatience(session->node, &session->place);
}

void session_destroy(struct session *session) {
    count_unanswered(session);
    session_note_gone(session);
    node_give_up_turn(session->node, &session->place);
    session_release_room(session);
    LIST_DEINIT(&session->ready_writes);
    key_walk_destroy(session->walk);
    transaction_destroy(session->transaction);
    buffer_deinit(&session->watch.key);
    resp_parser_deinit(&session->parser);
    reply_queue_deinit(&session->queue);
    buffer_deinit(&session->input);
    input_queue_deinit(&session->reader.ahead);
    buffer_deinit(&session->remote);
    buffer_deinit(&session->name);
    buffer_deinit(&session->library_name);
    buffer_deinit(&session->library_version);
    subscriptions_deinit(&session->subscriptions);
    buffer_deinit(&session->sentinel.master_name);
    buffer_deinit(&session->scratch);
    buffer_deinit(&session->last_error);
    memory_release(session);
}
