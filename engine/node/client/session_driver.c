#include "engine/node/client/session_driver.h"

#include "engine/base/text.h"
#include "engine/node/client/commands/command_internal.h"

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

static void forget_input(struct session *session) {
    buffer_deinit(&session->input);
    session->input_from = 0;
}

void session_give_up(struct session *session, enum close_reason reason) {
    session_drop(session, reason);
    forget_input(session);
    session_ask_for_input(session, 0, false);
    session_count(session);
}

/* A stranger has nothing to say that is long, and gets no long answers: one that does not read them
 * is not waited for. */
static bool is_greedy_stranger(const struct session *session) {
    return session->phase == SESSION_OPEN && session->user == NULL &&
           (session->output_unsent > SESSION_STRANGER_BYTES_MAX ||
            input_left(session) > 2UL * SESSION_STRANGER_BYTES_MAX);
}

static void take_bytes(struct session *session, struct bytes bytes, struct instant heard) {
    session->active_at = node_now(session->node);
    session->arrivals++;
    session->may_be_stuck = false;
    session->waits.were_in_vain = false;
    if (input_left(session) == 0) {
        session->heard = heard;
        size_t done = session_run(session, bytes);
        if (session->phase == SESSION_OPEN)
            buffer_append(&session->input, bytes_slice(bytes, done, bytes.size - done));
    } else if (input_left(session) + bytes.size > input_max(session)) {
        session_give_up(session, CLOSE_LONG_PIPELINE); /* its host does not hold it back */
    } else {
        buffer_append(&session->input, bytes);
        run_buffered(session);
    }
    if (is_greedy_stranger(session))
        session_give_up(session, CLOSE_NO_LOGIN);
}

/* How many bytes it would run or parse now. */
static uint64_t bytes_needed(const struct session *session) {
    size_t left = input_left(session);
    if (session->phase != SESSION_OPEN || session_is_in_line(session, BUDGET_INPUT) ||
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

/* --- clients that send all their commands before they read ------------------------------------ */

static bool has_read_ahead(const struct session *session) {
    return session->reader.ahead.held > 0;
}

/* The node waits for the client to read, and the client may wait for the node to read. */
static bool may_be_deadlocked(const struct session *session) {
    if (!session->reader.is_stalled || bytes_needed(session) > 0)
        return false;
    return session->phase == SESSION_CLOSING || session_exceeds_share(session);
}

static void end_long_pipeline(struct session *session, const char *setting) {
    struct buffer *error = &session->last_error;
    resp_open_error(error, "REFUSED this command and all later ones were not run: the pipeline "
                           "and its unread replies do not fit into ");
    text_append(error, setting);
    text_append(error, ". Read replies while sending, or send fewer commands at once");
    resp_close_error(error);
    node_tell_of_long_pipeline(session->node, buffer_bytes(&session->remote), setting);
    session_stop(session, CLOSE_LONG_PIPELINE);
    forget_input(session);
}

static void read_ahead(struct session *session, struct bytes bytes) {
    if (session->reader.ahead.held + bytes.size > session->config->client_output_bytes_max)
        end_long_pipeline(session, "limits.client_output");
    else if (budget_replies_are_short(node_budget(session->node),
                                      bytes.size + INPUT_QUEUE_PIECE_BYTES))
        end_long_pipeline(session, "limits.memory");
    else
        input_queue_add(&session->reader.ahead, bytes);
}

/* So that the client gets to the end of its write, and then reads its last replies. */
static void discard(struct session *session) {
    if (session->reader.is_discarded || !session->reader.is_stalled)
        return;
    session->reader.is_discarded = true;
    session->owes_since = node_now(session->node);
}

static void ask_for_slice(struct session *session) {
    bool has_work = input_left(session) > 0 || session_has_larges(session);
    bool needs_slice =
        (session_has_used_slice(session) && has_work && !session_exceeds_share(session)) ||
        (has_read_ahead(session) && bytes_needed(session) > 0);
    if (!needs_slice || session->reader.has_asked_slice)
        return;
    session->reader.has_asked_slice = true;
    node_ask_slice(session->node, session->link);
}

/* --- calls from outside ----------------------------------------------------------------------- */

/* Ends: each round submits a write, or takes a request out of the input. */
static void submit_what_waits(struct session *session) {
    size_t before = SIZE_MAX;
    for (;; run_buffered(session)) {
        if (session->ready_writes.count > 0 && session->phase != SESSION_CLOSED) {
            before = SIZE_MAX;
            write_chain_submit_ready(session);
        } else if (session_has_larges(session) && input_left(session) < before) {
            before = input_left(session);
            session_go_on_with_larges(session);
        } else {
            return;
        }
    }
}

/* It has just got its last reply, and would lose nothing with its connection. */
static bool is_between_requests(const struct session *session) {
    const struct command *last = session->last_command;
    return last != NULL && last->ask != NULL && (last->class.rights & RIGHT_ADMIN) == 0 &&
           instant_reached(session->answered_at, node_now(session->node)) &&
           reply_queue_count(&session->queue) == 0 && input_left(session) == 0 &&
           !has_read_ahead(session) && session->transaction == NULL && !session->watch.is_set;
}

/* Runs what may run, and counts what is held then. Every call from outside ends with it. */
static void go_on(struct session *session) {
    if (session->is_running)
        return;
    submit_what_waits(session);
    /* What is left of the input then is a part of a command, which will never be completed. */
    if (session->input_has_ended && session_may_go_on(session) &&
        reply_queue_count(&session->queue) == 0 && !has_read_ahead(session))
        session_stop(session, CLOSE_NO_REASON);
    if (session->sentinel.dismissal != CLOSE_NO_REASON && is_between_requests(session))
        session_stop(session, session->sentinel.dismissal);
    else if (session->sentinel.has_outdated_role && is_between_requests(session))
        session_stop(session, CLOSE_NOT_READY);
    if (session->phase != SESSION_OPEN)
        input_queue_deinit(&session->reader.ahead);
    session_ask_for_input(session, input_left(session), session_may_go_on(session));
    session_count(session);
    ask_for_slice(session);
    session_set_timer(session);
}

void session_receive_late(struct session *session, struct bytes bytes, struct instant heard) {
    if (session->phase != SESSION_OPEN) {
        discard(session);
        return;
    }
    if (has_read_ahead(session) || may_be_deadlocked(session))
        read_ahead(session, bytes);
    else
        take_bytes(session, bytes, heard);
    go_on(session);
}

void session_receive(struct session *session, struct bytes bytes) {
    session_receive_late(session, bytes, node_now(session->node));
}

void session_end_input(struct session *session) {
    session->input_has_ended = true;
    go_on(session);
}

void session_stop(struct session *session, enum close_reason reason) {
    CHECK(!session->is_running);
    if (session->wait == SESSION_WAITS_FOR_TURN && reason == CLOSE_STOPPING) {
        /* Without a reply, its client could not know that nothing was written. */
        node_give_up_turn(session->node, &session->place);
        session->wait = SESSION_WAITS_FOR_NOTHING;
        run_buffered(session);
    }
    session_close_soon(session, reason);
    session_flush(session);
}

uint64_t session_wants_bytes(const struct session *session) {
    if (may_be_deadlocked(session))
        return INPUT_QUEUE_PIECE_BYTES;
    return has_read_ahead(session) ? 0 : bytes_needed(session);
}

/* The replies to a pipeline mostly go straight to the link, and change nothing that the budget
 * counts. The session is counted when the last one has come. */
static bool only_awaits_replies(const struct session *session) {
    return reply_queue_count(&session->queue) > 0 && input_left(session) == 0 &&
           session->ready_writes.count == 0 && !session_has_larges(session) &&
           session->output_unsent <= BUDGET_SEND_TOLD &&
           (session->output_stored | session->gathered | session->counted_replies) == 0;
}

void session_complete(struct session *session, uint64_t tag,
                      const struct operation_result *result) {
    if (session->phase == SESSION_CLOSED)
        return;
    bool is_inner = session->is_running;
    session->is_running = true;
    session_end_large(session, tag);
    if (reply_queue_slot(&session->queue, tag >> SESSION_TAG_BITS)->chain.sharers > 0)
        write_chain_complete(session, tag >> SESSION_TAG_BITS, result, command_complete);
    else if (result->status == OPERATION_LARGE)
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
    session->reader.slice_ends = left + SESSION_SLICE_BYTES;
    session->reader.is_stalled = false;
    session->owes_since = node_now(session->node);
    if (session->is_running)
        return;
    if (session->phase == SESSION_CLOSING)
        session_flush(session);
    run_buffered(session);
    go_on(session);
}

void session_serve(struct session *session, enum budget_room_kind kind) {
    CHECK(session->served == SERVED_NOTHING);
    session_leave_line(session, kind);
    if (kind == BUDGET_INPUT) {
        session->served = SERVED_INPUT;
    } else if (kind == BUDGET_LARGE) {
        session->served = SERVED_LARGE_READ;
    } else if (session->wait == SESSION_WAITS_FOR_ROOM) {
        session->wait = SESSION_WAITS_FOR_NOTHING;
        session->served = SERVED_COMMAND;
        run_buffered(session);
        session->served = SERVED_NOTHING;
    }
    go_on(session);
    session->served = SERVED_NOTHING;
}

/* The rest of an array can be skipped. Where an inline command ends is not known yet. */
static void refuse_partial_request(struct session *session) {
    node_count_memory_refusal(session->node);
    if (session->parser.phase != RESP_AT_START) {
        resp_refuse(&session->parser, RESP_NO_MEMORY);
        run_buffered(session);
        return;
    }
    command_put_refusal(&session->last_error, session, RESP_NO_MEMORY);
    session_stop(session, CLOSE_INPUT_MEMORY);
    forget_input(session);
}

static void end_wait(struct session *session, enum budget_room_kind kind) {
    session_leave_line(session, kind);
    if (kind == BUDGET_INPUT) {
        if (session_may_go_on(session) && input_left(session) > BUDGET_CLIENT_BYTES)
            refuse_partial_request(session);
    } else if (kind != BUDGET_LARGE) {
        session->wait = SESSION_WAITS_FOR_NOTHING;
        run_buffered(session);
    }
}

void session_on_timer(struct session *session) {
    session->waits.timer_due = INSTANT_NEVER;
    session_look_for_stall(session);
    for (uint32_t kind = 0; kind < BUDGET_ROOMS; kind++) {
        if (session_wait_expires(session, (enum budget_room_kind)kind))
            end_wait(session, (enum budget_room_kind)kind);
    }
    go_on(session);
}

void session_take_slice(struct session *session) {
    struct session_reader *reader = &session->reader;
    reader->has_asked_slice = false;
    reader->slice_ends = session->output_unsent + SESSION_SLICE_BYTES;
    run_buffered(session);
    if (has_read_ahead(session) && bytes_needed(session) > 0) {
        struct bytes piece = input_queue_peek(&reader->ahead, bytes_needed(session));
        take_bytes(session, piece, session->heard);
        input_queue_consume(&reader->ahead, piece.size);
    }
    go_on(session);
}

void session_take_turn(struct session *session) {
    CHECK(session->wait == SESSION_WAITS_FOR_TURN);
    session->wait = SESSION_WAITS_FOR_NOTHING;
    run_buffered(session);
    go_on(session);
}

void session_resume(struct session *session) {
    CHECK(session->wait == SESSION_WAITS_FOR_LOGIN || session->wait == SESSION_WAITS_FOR_MASTER);
    session->wait = SESSION_WAITS_FOR_NOTHING;
    session->was_delayed = true;
    run_buffered(session);
    go_on(session);
}

void session_rest(struct session *session) {
    struct duration pause = duration_of_seconds(1);
    if (session->reader.is_stalled)
        go_on(session);
    if (reply_queue_count(&session->queue) > 0 || session->counted_slack == 0 ||
        !instant_reached(node_now(session->node), instant_after(session->active_at, pause)))
        return;
    reply_queue_rest(&session->queue);
    session_count(session);
}

uint64_t session_gathered(const struct session *session) {
    return session->gathered;
}

uint64_t session_stalled_bytes(const struct session *session, bool of_input) {
    return of_input ? session->counted_stalled_input : session->counted_stalled_replies;
}

bool session_may_be_stuck(const struct session *session) {
    return session->may_be_stuck;
}

bool session_is_idle_for(const struct session *session, struct duration time) {
    struct instant now = node_now(session->node);
    bool waits_for_node = reply_queue_count(&session->queue) > 0 ||
                          session_is_in_line(session, BUDGET_INPUT) ||
                          !session_may_go_on(session) || session->output_unsent > BUDGET_SEND_TOLD;
    return !waits_for_node && session->subscriptions.count == 0 &&
           instant_reached(now, instant_after(session->active_at, time)) &&
           instant_reached(now, instant_after(session->answered_at, time));
}
