#include "engine/node/client/session_driver.h"

#include "engine/base/memory.h"
#include "engine/node/client/commands/command_internal.h"
#include "engine/node/client/commands/key_walk.h"

static uint64_t larger(uint64_t left, uint64_t right) {
    return left > right ? left : right;
}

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
            larger(SESSION_REQUEST_BYTES_MIN, SESSION_REQUEST_VALUES * config->value_bytes_max),
    };
    reply_queue_init(&session->queue, config->pipeline_max == 0 ? 1 : config->pipeline_max);
    buffer_append(&session->remote, remote);
    session->connected_at = session->active_at = node_now(node);
    session->was_waited_for = true;
    return session;
}

/* A client that gives up has waited, too: without it, the slowest commands would not count. */
static void count_unanswered(struct session *session) {
    for (uint64_t i = session->queue.head; i < session->queue.tail; i++)
        command_stats_answered(session, reply_queue_slot(&session->queue, i));
    command_stats_settle(session->stats, node_now(session->node));
}

void session_destroy(struct session *session) {
    count_unanswered(session);
    node_give_up_turn(session->node, &session->place);
    session_release_room(session);
    key_walk_destroy(session->walk);
    transaction_destroy(session->transaction);
    resp_parser_deinit(&session->parser);
    reply_queue_deinit(&session->queue);
    buffer_deinit(&session->input);
    buffer_deinit(&session->remote);
    buffer_deinit(&session->name);
    buffer_deinit(&session->library_name);
    buffer_deinit(&session->library_version);
    buffer_deinit(&session->scratch);
    memory_release(session);
}

/* --- input ------------------------------------------------------------------------------------ */

static size_t input_left(const struct session *session) {
    return session->input.size - session->input_from;
}

/* Room at the front is given back when it is at least half: each byte is moved once, on average. */
static void tidy_input(struct session *session) {
    if (input_left(session) == 0) {
        session->input_from = 0;
        if (session->input.capacity > SESSION_INPUT_KEPT)
            buffer_deinit(&session->input);
        buffer_clear(&session->input);
    } else if (session->input_from >= session->input.size / 2) {
        buffer_consume(&session->input, session->input_from);
        session->input_from = 0;
    }
}

static void run_buffered(struct session *session) {
    if (input_left(session) == 0)
        return;
    struct bytes rest =
        bytes_slice(buffer_bytes(&session->input), session->input_from, input_left(session));
    session->input_from += session_run(session, rest);
    tidy_input(session);
}

static uint64_t input_max(const struct session *session) {
    return session->limits.request_bytes_max + SESSION_INPUT_EXTRA;
}

/* A client that sends on and on while its replies are not taken, to a host that does not hold it
 * back. */
static void give_up(struct session *session) {
    session_drop(session);
    buffer_deinit(&session->input);
    session->input_from = 0;
}

/* A stranger has nothing to say that is long, and gets no long answers: one that does not read them
 * is not waited for. */
static bool is_greedy_stranger(const struct session *session) {
    return session->phase == SESSION_OPEN && session->user == NULL &&
           (session->output_unsent > SESSION_STRANGER_BYTES_MAX ||
            input_left(session) > 2 * SESSION_STRANGER_BYTES_MAX);
}

static void take_bytes(struct session *session, struct bytes bytes, struct instant heard) {
    session->active_at = node_now(session->node);
    if (input_left(session) == 0) {
        session->heard = heard;
        size_t done = session_run(session, bytes);
        if (session->phase == SESSION_OPEN)
            buffer_append(&session->input, bytes_slice(bytes, done, bytes.size - done));
    } else if (input_left(session) + bytes.size > input_max(session)) {
        give_up(session);
    } else {
        buffer_append(&session->input, bytes);
        run_buffered(session);
    }
}

/* Runs what may run, and counts what is held then. Every call from outside ends with it. */
static void go_on(struct session *session) {
    if (session->is_running)
        return;
    /* Ends: each round takes a request out of the input. */
    for (size_t before = SIZE_MAX; session_has_larges(session) && input_left(session) < before;) {
        before = input_left(session);
        session_go_on_with_larges(session);
        run_buffered(session);
    }
    /* What is left of the input then is a part of a command, which will never be completed. */
    if (session->input_has_ended && session_may_go_on(session) &&
        reply_queue_count(&session->queue) == 0)
        session_stop(session);
    session_ask_for_input(session, input_left(session), session_may_go_on(session));
    session_count(session);
}

void session_receive_late(struct session *session, struct bytes bytes, struct instant heard) {
    if (session->phase != SESSION_OPEN)
        return;
    take_bytes(session, bytes, heard);
    if (is_greedy_stranger(session))
        give_up(session);
    go_on(session);
}

void session_receive(struct session *session, struct bytes bytes) {
    session_receive_late(session, bytes, node_now(session->node));
}

void session_end_input(struct session *session) {
    session->input_has_ended = true;
    go_on(session);
}

void session_stop(struct session *session) {
    CHECK(!session->is_running);
    session_close_soon(session);
    session_flush(session);
}

uint64_t session_wants_bytes(const struct session *session) {
    size_t left = input_left(session);
    if (session->phase != SESSION_OPEN || session->waits_for_input ||
        session->wait == SESSION_WAITS_FOR_LOGIN ||
        (!session_may_go_on(session) && left >= SESSION_INPUT_KEPT))
        return 0;
    if (session->input_room > left)
        return session->input_room - left;
    if (session->user == NULL)
        return SESSION_STRANGER_BYTES_MAX;
    /* Every client may go on with small requests, however many clients there are. */
    return budget_is_crowded(node_budget(session->node)) ? BUDGET_CLIENT_BYTES : SESSION_READ_BYTES;
}

/* The replies to a pipeline mostly go straight to the link, and change nothing that the budget
 * counts. The session is counted when the last one has come. */
static bool only_awaits_replies(const struct session *session) {
    return reply_queue_count(&session->queue) > 0 && input_left(session) == 0 &&
           !session_has_larges(session) && session->output_unsent <= BUDGET_SEND_TOLD &&
           (session->output_stored | session->gathered | session->counted_replies) == 0;
}

void session_complete(struct session *session, uint64_t tag,
                      const struct operation_result *result) {
    if (session->phase == SESSION_CLOSED)
        return;
    bool is_inner = session->is_running;
    session->is_running = true;
    session_end_large(session, tag);
    if (result->status == OPERATION_LARGE)
        session_keep_large(session, tag, result);
    else
        command_complete(session, tag >> SESSION_TAG_BITS,
                         (uint32_t)(tag & ((1u << SESSION_TAG_BITS) - 1)), result);
    session->is_running = is_inner;
    if (is_inner)
        return;
    if (only_awaits_replies(session)) {
        session->owes_since = node_now(session->node);
        return;
    }
    run_buffered(session);
    go_on(session);
}

void session_drained(struct session *session, uint64_t left) {
    session->output_unsent = left;
    session->owes_since = node_now(session->node);
    if (session->is_running)
        return;
    if (session->phase == SESSION_CLOSING)
        session_flush(session);
    run_buffered(session);
    go_on(session);
}

void session_serve(struct session *session, enum budget_room_kind kind) {
    if (kind == BUDGET_INPUT) {
        session->waits_for_input = false;
        session->input_is_served = true;
    } else if (kind == BUDGET_LARGE) {
        session->larges.is_in_line = false;
        session->larges.is_served = true;
    } else if (session->wait == SESSION_WAITS_FOR_ROOM) {
        session->wait = SESSION_WAITS_FOR_NOTHING;
        session->is_served = true;
        run_buffered(session);
        session->is_served = false;
    }
    go_on(session);
    session->input_is_served = session->larges.is_served = false;
}

void session_take_turn(struct session *session) {
    CHECK(session->wait == SESSION_WAITS_FOR_TURN);
    session->wait = SESSION_WAITS_FOR_NOTHING;
    run_buffered(session);
    go_on(session);
}

void session_resume_login(struct session *session) {
    CHECK(session->wait == SESSION_WAITS_FOR_LOGIN);
    session->wait = SESSION_WAITS_FOR_NOTHING;
    session->login_has_waited = true;
    run_buffered(session);
    go_on(session);
}

void session_rest(struct session *session) {
    struct duration pause = duration_of_seconds(1);
    if (reply_queue_count(&session->queue) > 0 || session->counted_slack == 0 ||
        !instant_reached(node_now(session->node), instant_after(session->active_at, pause)))
        return;
    reply_queue_rest(&session->queue);
    session_count(session);
}

uint64_t session_gathered(const struct session *session) {
    return session->gathered;
}

static bool is_past(const struct session *session, struct instant since, uint64_t seconds) {
    return instant_reached(node_now(session->node),
                           instant_after(since, duration_of_seconds(seconds)));
}

bool session_is_idle_for(const struct session *session, struct duration time) {
    struct instant now = node_now(session->node);
    bool waits_for_node = reply_queue_count(&session->queue) > 0 || session->waits_for_input ||
                          !session_may_go_on(session) || session->output_unsent > BUDGET_SEND_TOLD;
    return !waits_for_node && instant_reached(now, instant_after(session->active_at, time)) &&
           instant_reached(now, instant_after(session->answered_at, time));
}

/* Nothing came for a while, or little in all the time. While the client had no room, this node read
 * nothing of it. */
static bool sends_slowly(const struct session *session) {
    uint64_t seconds = SESSION_PAUSE_SECONDS + session->input_room / SESSION_SLOWEST_INPUT_SECOND;
    return session->input_room > 0 && session->is_partial &&
           ((is_past(session, session->active_at, SESSION_PAUSE_SECONDS) &&
             is_past(session, session->input_since, SESSION_PAUSE_SECONDS)) ||
            is_past(session, session->input_since, seconds));
}

const char *session_stands_still(struct session *session, bool others_wait) {
    uint64_t owed = session->output_unsent;
    struct instant from = instant_after(session->owes_since, session->config->client_patience);
    if (owed > BUDGET_SEND_TOLD && is_past(session, from, owed / SESSION_SLOWEST_BYTES_SECOND))
        return "a client does not take its replies: its connection was closed";
    if (others_wait && sends_slowly(session))
        return "a client does not finish a large request while others wait: its connection was "
               "closed";
    return NULL;
}
