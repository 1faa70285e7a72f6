/* What a session takes of the node's memory: see budget.h.
 *
 *     a command begins --> small or writes --> its reply is known --> given back
 *     a read comes back OPERATION_LARGE --> waits here, with its key --> large --> asked again
 */
#include "engine/base/memory.h"
#include "engine/node/client/session/session.h"

static struct budget *budget_of(const struct session *session) {
    return node_budget(session->node);
}

/* A small amount has left by now, although the host does not report it. */
static uint64_t replies_held(const struct session *session) {
    if (session->phase == SESSION_CLOSED)
        return 0;
    uint64_t unsent = session->output_unsent > BUDGET_SEND_TOLD ? session->output_unsent : 0;
    return unsent + session->output_stored + session->gathered + session->reader.ahead.held;
}

static bool use_turn(struct session *session, enum session_served what) {
    if (session->served != what)
        return false;
    session->served = SERVED_NOTHING;
    return true;
}

/* --- commands --------------------------------------------------------------------------------- */

/* For what has found no room. */
static enum turn wait_or_refuse(struct session *session, enum budget_room_kind kind,
                                uint64_t bytes) {
    if (session->waits.were_in_vain) {
        node_count_memory_refusal(session->node);
        return TURN_REFUSED;
    }
    session_join_line(session, kind, bytes);
    return TURN_LATER;
}

enum turn session_take_room(struct session *session, struct reply_claim claim) {
    if (claim.bytes == 0)
        return TURN_NOW;
    bool is_served = use_turn(session, SERVED_COMMAND);
    if (!budget_take(budget_of(session), claim.kind, claim.bytes, is_served))
        return wait_or_refuse(session, claim.kind, claim.bytes);
    session->claimed[claim.kind] += claim.bytes;
    return TURN_NOW;
}

void session_give_room(struct session *session, struct reply_claim *claim) {
    if (claim->bytes == 0)
        return;
    budget_give(budget_of(session), claim->kind, claim->bytes);
    session->claimed[claim->kind] -= claim->bytes;
    claim->bytes = 0;
}

/* --- reads whose answer is large -------------------------------------------------------------- */

void session_keep_large(struct session *session, uint64_t tag,
                        const struct operation_result *result) {
    struct large_reads *larges = &session->larges;
    if (larges->count == larges->capacity) {
        larges->capacity = larges->capacity == 0 ? 8 : 2 * larges->capacity;
        larges->waiting =
            memory_resize(larges->waiting, larges->capacity * sizeof *larges->waiting);
    }
    struct large_read read = {.operation = *result->again, .bytes = result->bytes};
    read.operation.tag = tag;
    buffer_append(&read.key, result->again->key);
    buffer_append(&read.key, result->again->value);
    size_t place = larges->count++;
    for (; place > larges->first && larges->waiting[place - 1].operation.tag > tag; place--)
        larges->waiting[place] = larges->waiting[place - 1];
    larges->waiting[place] = read;
}

/* What was taken out at the front is moved away when it is half: each entry is moved once, on
 * average. */
static void pop(struct large_reads *larges) {
    buffer_deinit(&larges->waiting[larges->first].key);
    larges->first++;
    if (2 * larges->first < larges->count)
        return;
    larges->count -= larges->first;
    memmove(larges->waiting, larges->waiting + larges->first,
            larges->count * sizeof *larges->waiting);
    larges->first = 0;
}

/* A client makes room by taking its replies. When no reply is on its way to it, no room will come
 * from there. */
static bool must_drain_first(const struct session *session) {
    return session->output_unsent > BUDGET_SEND_TOLD && session_owes_too_much(session);
}

/* In the room of small operations they run one at a time. And while replies are scarce, it has yet
 * to be seen whether the client takes the answers that are under way. */
static bool runs_enough(const struct session *session) {
    const struct large_reads *larges = &session->larges;
    return larges->running_count == LARGE_READS_AT_ONCE ||
           (larges->running[0].bytes > 0 && larges->running[0].kind == BUDGET_SMALL) ||
           (larges->running_bytes >= SESSION_SLICE_BYTES &&
            budget_replies_are_scarce(budget_of(session)));
}

/* Large answers are read in the order of their commands. So none is kept behind one that has no
 * room yet. */
static bool is_its_turn(const struct session *session, uint64_t sequence) {
    for (uint64_t i = session->queue.head; i < sequence; i++) {
        const struct reply_slot *slot = reply_queue_slot(&session->queue, i);
        if (!slot->is_done && !slot->reads_large)
            return false;
    }
    return true;
}

static bool finishes(const struct session *session) {
    return budget_of(session)->finisher.value == session->link.value;
}

static struct large_read take_first(struct large_reads *larges) {
    struct large_read read = larges->waiting[larges->first];
    larges->waiting[larges->first].key = (struct buffer){0};
    pop(larges);
    return read;
}

static void submit_large(struct session *session, struct large_read *read) {
    struct bytes both = buffer_bytes(&read->key);
    size_t key_size = read->operation.key.size;
    read->operation.key = bytes_slice(both, 0, key_size);
    read->operation.value = bytes_slice(both, key_size, both.size - key_size);
    read->operation.link = session->link;
    node_submit(session->node, &read->operation);
    buffer_deinit(&read->key);
}

static void refuse_large(struct session *session) {
    struct large_read read = take_first(&session->larges);
    read.operation.turned_away.kind = BUSY_MEMORY;
    submit_large(session, &read);
}

/* A client that holds nothing, and wants no more than its socket will take, need not wait behind
 * megabytes for others. It may use the room of small operations. */
static bool takes_small_room(struct session *session, uint64_t bytes) {
    struct budget *budget = budget_of(session);
    return bytes <= BUDGET_SEND_TOLD && session->larges.running_count == 0 &&
           replies_held(session) == 0 && budget->asked <= budget->asked_most &&
           budget_take(budget, BUDGET_SMALL, bytes, false);
}

static void begin_large(struct session *session, enum budget_room_kind kind) {
    struct large_reads *larges = &session->larges;
    struct large_read read = take_first(larges);
    for (uint32_t i = 0; i < LARGE_READS_AT_ONCE; i++) {
        if (larges->running[i].bytes > 0)
            continue;
        larges->running[i] =
            (struct large_running){.tag = read.operation.tag, .bytes = read.bytes, .kind = kind};
        break;
    }
    larges->running_count++;
    larges->running_bytes += read.bytes;
    reply_queue_slot(&session->queue, read.operation.tag >> SESSION_TAG_BITS)->reads_large = true;
    session->claimed[kind] += read.bytes;
    /* It may have grown meanwhile. */
    read.operation.room = read.bytes + read.bytes / 4 + OPERATION_ROOM_SMALL;
    session->waits.were_in_vain = false;
    submit_large(session, &read);
    session_count(session);
}

void session_go_on_with_larges(struct session *session) {
    struct large_reads *larges = &session->larges;
    session->is_running = true;
    /* Ends: each round takes one out of those that wait. What completes at once may add one, with
     * more room. */
    while (larges->first < larges->count && !runs_enough(session) &&
           !session_is_in_line(session, BUDGET_LARGE) && !must_drain_first(session)) {
        const struct large_read *next = &larges->waiting[larges->first];
        uint64_t bytes = next->bytes;
        if (!is_its_turn(session, next->operation.tag >> SESSION_TAG_BITS))
            break;
        bool is_served = use_turn(session, SERVED_LARGE_READ);
        if (finishes(session))
            budget_take_anyway(budget_of(session), BUDGET_LARGE, bytes);
        if (finishes(session) || budget_take(budget_of(session), BUDGET_LARGE, bytes, is_served))
            begin_large(session, BUDGET_LARGE);
        else if (takes_small_room(session, bytes))
            begin_large(session, BUDGET_SMALL);
        else if (wait_or_refuse(session, BUDGET_LARGE, bytes) == TURN_REFUSED)
            refuse_large(session);
    }
    session->is_running = false;
}

void session_end_large(struct session *session, uint64_t tag) {
    struct large_reads *larges = &session->larges;
    for (uint32_t i = 0; larges->running_count > 0 && i < LARGE_READS_AT_ONCE; i++) {
        struct large_running *running = &larges->running[i];
        if (running->bytes == 0 || running->tag != tag)
            continue;
        budget_give(budget_of(session), running->kind, running->bytes);
        session->claimed[running->kind] -= running->bytes;
        larges->running_bytes -= running->bytes;
        running->bytes = 0;
        larges->running_count--;
        return;
    }
}

/* --- what is held ----------------------------------------------------------------------------- */

static void count_stalled(struct session *session, struct budget *budget, bool is_stalled) {
    budget_recount(&budget->stalled_replies, &session->counted_stalled_replies,
                   is_stalled ? session->counted_replies : 0);
    budget_recount(&budget->stalled_input, &session->counted_stalled_input,
                   is_stalled ? session->input_room : 0);
}

void session_count(struct session *session) {
    struct budget *budget = budget_of(session);
    if (finishes(session) && replies_held(session) == 0)
        budget->finisher.value = 0;
    uint64_t pieces = session->input_room > 0 ? 0 : session->input.capacity;
    if (session->scratch.capacity > SESSION_INPUT_KEPT)
        buffer_deinit(&session->scratch);
    session_watch_reader(session);
    budget_recount(&budget->pieces, &session->counted_pieces, pieces);
    budget_recount(&budget->slack, &session->counted_slack, reply_queue_slack(&session->queue));
    budget_recount(&budget->queued, &session->counted_queued,
                   session->transaction == NULL ? 0 : session->transaction->queued.capacity);
    budget_recount(&budget->replies, &session->counted_replies, replies_held(session));
    count_stalled(session, budget, session->reader.is_stalled && session->phase != SESSION_CLOSED);
}

void session_release_room(struct session *session) {
    struct budget *budget = budget_of(session);
    if (finishes(session))
        budget->finisher.value = 0;
    budget_give(budget, BUDGET_SMALL, session->claimed[BUDGET_SMALL]);
    budget_give(budget, BUDGET_WRITES, session->claimed[BUDGET_WRITES]);
    budget_give(budget, BUDGET_LARGE, session->claimed[BUDGET_LARGE]);
    budget_give(budget, BUDGET_INPUT, session->input_room);
    budget_recount(&budget->pieces, &session->counted_pieces, 0);
    budget_recount(&budget->slack, &session->counted_slack, 0);
    budget_recount(&budget->queued, &session->counted_queued, 0);
    budget_recount(&budget->replies, &session->counted_replies, 0);
    count_stalled(session, budget, false);
    for (size_t i = session->larges.first; i < session->larges.count; i++)
        buffer_deinit(&session->larges.waiting[i].key);
    memory_release(session->larges.waiting);
}

/* --- input ------------------------------------------------------------------------------------ */

/* How many bytes the present request will have; the most that it may have when that is not known
 * yet. */
static uint64_t expected_input(const struct session *session) {
    const struct resp_parser *parser = &session->parser;
    uint64_t most = session->limits.request_bytes_max + SESSION_INPUT_KEPT;
    bool is_last = parser->phase == RESP_IN_BULK && parser->argument_count + 1 == parser->expected;
    uint64_t whole = parser->at + parser->bulk_left + SESSION_INPUT_KEPT;
    return is_last && whole < most ? whole : most;
}

/* A buffer of just this size: what it had grown to belonged to earlier requests. */
static void fit_input(struct session *session, size_t capacity) {
    struct buffer exact = {0};
    struct bytes left = bytes_slice(buffer_bytes(&session->input), session->input_from,
                                    session->input.size - session->input_from);
    (void)buffer_reserve_exactly(&exact, capacity);
    buffer_append(&exact, left);
    buffer_deinit(&session->input);
    session->input = exact;
    session->input_from = 0;
}

static void leave_input_room(struct session *session) {
    budget_give(budget_of(session), BUDGET_INPUT, session->input_room);
    session->input_room = 0;
}

void session_ask_for_input(struct session *session, size_t left, bool is_partial) {
    struct budget *budget = budget_of(session);
    session->is_partial = is_partial;
    size_t little = budget_is_crowded(budget) ? BUDGET_CLIENT_BYTES : SESSION_INPUT_KEPT;
    bool has_enough =
        session->input_room > left || session_is_in_line(session, BUDGET_INPUT) || !is_partial;
    if (left > little && has_enough)
        return;
    if (session->input_room > 0)
        leave_input_room(session);
    if (left <= little)
        return;
    uint64_t wanted = expected_input(session);
    if (wanted <= left)
        wanted = left + SESSION_INPUT_KEPT;
    if (use_turn(session, SERVED_INPUT)) {
        budget_take_anyway(budget, BUDGET_INPUT, wanted);
    } else if (!budget_take(budget, BUDGET_INPUT, wanted, false)) {
        /* What has come already is no new memory. Those that hold much of it make the crowd, so
         * they go before clients that have only announced a large request. */
        session_join_line(session, BUDGET_INPUT, wanted - left);
        if (left > SESSION_INPUT_KEPT && budget_is_crowded(budget))
            budget_put_last_first(budget, BUDGET_INPUT);
        if (session->input.capacity > 2 * left)
            fit_input(session, left);
        return;
    }
    session->input_room = wanted;
    session->input_since = node_now(session->node);
    fit_input(session, wanted);
}

bool session_exceeds_share(const struct session *session) {
    if (session->output_unsent > BUDGET_SEND_TOLD && budget_replies_are_scarce(budget_of(session)))
        return true;
    uint64_t most = SESSION_STRANGER_BYTES_MAX;
    if (session->user != NULL) {
        uint64_t share = budget_replies_share(budget_of(session));
        most = session->config->client_output_bytes_max;
        most = share < most ? share : most;
    }
    return session->output_unsent + session->output_stored + session->gathered +
               session->larges.running_bytes >
           most;
}
