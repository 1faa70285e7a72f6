#include "engine/node/client/session/write_chain.h"

#include "engine/base/min_max.h"
#include "engine/node/client/session/session.h"

/* The usual answers of so many fit into OPERATION_ROOM_SMALL. */
enum { SHARERS_MAX = 64, SHARED_BYTES_MAX = 128 << 10 };

enum held_kind { HELD_READ, HELD_SET, HELD_UPDATE, HELD_DELETE };

struct held_write {
    struct operation operation;
    enum held_kind kind;
    struct buffer key, update; /* Every kind has steps that do what it does. */
    uint32_t step_count;
    uint64_t first_deadline; /* of its steps; UINT64_MAX: they have none */
    bool has_calls;
    bool takes_ballot;
    bool is_linearizable;
    bool goes_alone;
};

void held_write_destroy(struct held_write *held) {
    if (held == NULL)
        return;
    buffer_deinit(&held->key);
    buffer_deinit(&held->update);
    memory_release(held);
}

static struct chain_link *link_of(const struct session *session, uint64_t sequence) {
    return &reply_queue_slot(&session->queue, sequence)->chain;
}

static struct bytes steps_of(const struct held_write *held) {
    struct reader reader = reader_of(buffer_bytes(&held->update));
    (void)reader_varint(&reader);
    return reader_take(&reader, reader.left);
}

/* A guard would skip the steps of the others. A plain DEL needs no owner and no ballot. */
static void examine_steps(struct held_write *held) {
    struct reader steps = reader_of(steps_of(held));
    held->first_deadline = UINT64_MAX;
    for (struct update_step step; update_next_step(&steps, &step); held->step_count++) {
        held->has_calls |= step.verb == STEP_CALL;
        held->goes_alone |= step.verb == STEP_GUARD;
        if (step.deadline != 0)
            held->first_deadline = min_u64(held->first_deadline, step.deadline);
        if (held->kind == HELD_SET)
            held->operation.value = step.value;
    }
    held->goes_alone |= held->step_count == 0 || held->kind == HELD_DELETE;
}

static void keep_operation(struct session *session, struct held_write *held,
                           const struct operation *operation, bool is_linearizable) {
    struct wall_time now = node_wall(session->node);
    held->operation = *operation;
    held->kind = HELD_UPDATE;
    if (operation->kind == OPERATION_GET) {
        struct update_step step = operation_read_step(operation);
        held->kind = HELD_READ;
        update_encode_time(now, &held->update);
        update_encode_step(&step, &held->update);
    } else if (operation->kind == OPERATION_UPDATE) {
        buffer_append(&held->update, operation->value);
        held->operation.value = buffer_bytes(&held->update);
    } else {
        struct operation update = operation_as_update(operation, now, &held->update);
        if (is_linearizable)
            held->operation = update;
        else
            held->kind = operation->kind == OPERATION_PUT ? HELD_SET : HELD_DELETE;
    }
    buffer_append(&held->key, operation->key);
    held->operation.key = buffer_bytes(&held->key);
}

void write_chain_hold(struct session *session, uint64_t sequence,
                      const struct operation *operation) {
    struct chain_link *link = link_of(session, sequence);
    struct chain_link *before = link_of(session, link->behind - 1);
    CHECK(link->held == NULL && before->next == 0 && operation->context == NULL);
    struct held_write *held = link->held = memory_allocate_zeroed(1, sizeof *held);
    bool is_linearizable = node_weaker_keyspace_of(session->node, operation->key)->linearizable;
    held->is_linearizable = is_linearizable;
    before->next = sequence;
    keep_operation(session, held, operation, is_linearizable);
    examine_steps(held);
    struct update_summary summary;
    held->takes_ballot = held->kind == HELD_UPDATE &&
                         (is_linearizable || (update_summarize(held->operation.value, &summary) &&
                                              summary.may_replace));
}

/* --- submitting ------------------------------------------------------------------------------- */

/* What the commands of one operation have between them. */
struct sharers {
    const struct held_write *first, *last_write;
    uint32_t count, reads;
    size_t bytes;
    bool has_calls, needs_one_state, has_large_write;
};

/* Beside calls, each step's answer has only as much of the state as that step needs. A write of
 * several steps that has no calls of its own expects one state for all of them, and a read may be
 * one of a hash. */
static void add_sharer(struct sharers *sharers, const struct held_write *held) {
    sharers->count++;
    sharers->reads += held->kind == HELD_READ;
    sharers->bytes += held->update.size;
    sharers->has_calls |= held->has_calls;
    sharers->needs_one_state |=
        held->kind == HELD_READ || (!held->has_calls && held->step_count > 1);
    sharers->has_large_write |= held->update.size > OPERATION_ROOM_SMALL;
    if (held->kind != HELD_READ)
        sharers->last_write = held;
}

/* A ballot needs a majority, which must not be asked of a write that needs none by itself. A read
 * has no room for a large value that is written before it. */
static bool may_join(const struct sharers *sharers, const struct held_write *held) {
    const struct held_write *first = sharers->first;
    if (!bytes_equal(held->operation.key, first->operation.key))
        return false;
    if (held->kind == HELD_READ)
        return !sharers->has_large_write;
    return held->kind == first->kind && held->takes_ballot == first->takes_ballot;
}

/* The steps of an update run at one time, so no deadline among them may pass before it ends. */
static struct sharers find_sharers(const struct session *session, const struct chain_link *link) {
    struct sharers sharers = {.first = link->held};
    uint64_t ends =
        node_wall(session->node).milliseconds + node_request_milliseconds(session->node);
    if (link->next == 0 || !session_has_ballots(session, link->held->operation.key))
        return sharers;
    for (; sharers.count < SHARERS_MAX; link = link_of(session, link->next)) {
        struct sharers more = sharers;
        add_sharer(&more, link->held);
        if (link->held->goes_alone || link->held->first_deadline <= ends ||
            !may_join(&sharers, link->held) || more.bytes > SHARED_BYTES_MAX ||
            (more.has_calls && more.needs_one_state))
            break;
        sharers = more;
        if (link->next == 0)
            break;
    }
    return sharers;
}

static void submit_alone(struct session *session, struct chain_link *link) {
    struct held_write *held = link->held;
    link->held = NULL;
    node_submit(session->node, &held->operation);
    held_write_destroy(held);
}

/* The operation may complete, and so free the held writes, before node_submit() returns. */
static void submit_shared(struct session *session, struct chain_link *link,
                          const struct sharers *sharers) {
    enum held_kind kind = sharers->first->kind;
    struct operation operation =
        (kind == HELD_SET ? sharers->last_write : sharers->first)->operation;
    struct buffer key = {0}, value = {0};
    buffer_append(&key, operation.key);
    buffer_append(&value, operation.value);
    operation.tag = sharers->first->operation.tag;
    operation.heard = sharers->first->operation.heard;
    link->sharers = sharers->count;
    for (uint32_t i = 1; i < sharers->count; i++) {
        link = link_of(session, link->next);
        if (kind == HELD_UPDATE)
            buffer_append(&value, steps_of(link->held));
        else if (kind == HELD_READ && link->held->operation.need < operation.need)
            operation.need = link->held->operation.need;
    }
    operation.key = buffer_bytes(&key);
    operation.value = buffer_bytes(&value);
    node_count_sharers(session->node, sharers->count - sharers->reads, sharers->reads);
    node_submit(session->node, &operation);
    buffer_deinit(&key);
    buffer_deinit(&value);
}

void write_chain_submit_ready(struct session *session) {
    session->is_running = true;
    /* What completes at once adds to the list. */
    for (uint32_t i = 0; i < session->ready_writes.count; i++) {
        struct chain_link *link = link_of(session, session->ready_writes.items[i]);
        struct sharers sharers = find_sharers(session, link);
        if (sharers.count <= 1)
            submit_alone(session, link);
        else
            submit_shared(session, link, &sharers);
    }
    LIST_DEINIT(&session->ready_writes);
    session->is_running = false;
}

/* --- results ---------------------------------------------------------------------------------- */

static bool has_met_limit(const struct operation_result *result) {
    if (result->status == OPERATION_OK)
        return result->answers.size > 0 && key_runner_refusal(result->answers).size > 0;
    return result->status == OPERATION_LARGE || result->status == OPERATION_REFUSED ||
           result->status == OPERATION_FULL;
}

static void repeat_alone(struct session *session, uint64_t sequence, uint32_t count) {
    *LIST_ADD(&session->ready_writes) = sequence;
    for (uint32_t i = 0; i < count; i++, sequence = link_of(session, sequence)->next)
        link_of(session, sequence)->held->goes_alone = true;
}

/* Takes the reads that may go on out of a failed operation, and chains them before the command that
 * follows it. Returns how many commands are left in it. */
static uint32_t release_reads(struct session *session, uint64_t first, uint32_t count,
                              bool may_have_written) {
    uint64_t sequences[SHARERS_MAX], following = first;
    for (uint32_t i = 0; i < count; i++) {
        sequences[i] = following;
        following = link_of(session, following)->next;
    }
    uint64_t next_left = 0;
    struct chain_link *last_left = NULL;
    for (uint32_t i = count; i-- > 0;) {
        struct chain_link *link = link_of(session, sequences[i]);
        bool goes_on = link->held->kind == HELD_READ && (next_left == 0 || !may_have_written);
        uint64_t *next = goes_on ? &following : &next_left;
        link->next = *next;
        *next = sequences[i];
        count -= goes_on;
        last_left = last_left == NULL && !goes_on ? link : last_left;
    }
    CHECK(last_left != NULL && next_left == first);
    last_left->next = following;
    return count;
}

/* Goes through the result of a shared operation, command by command. */
struct division {
    const struct operation_result *whole;
    bool only_reads;
    struct wall_time now;
    struct reader answers; /* that are left, if the update has calls */
    struct update_run run; /* if it has none: up to the next write */
    struct key_state before;
    struct buffer own_answers;
};

/* The key's owner has gone by its own clock. A read of an ordinary key must not show a value that
 * has expired by this node's, because it would not if it went alone. */
static bool is_expired_for(const struct held_write *held, const struct key_state *state,
                           struct wall_time now) {
    return held->kind == HELD_READ && !held->is_linearizable && state->deadline != 0 &&
           now.milliseconds > state->deadline;
}

static struct operation_result next_share(struct division *division,
                                          const struct held_write *held) {
    if (division->whole->status != OPERATION_OK || division->only_reads)
        return *division->whole;
    division->before = division->run.state;
    buffer_clear(&division->own_answers);
    if (held->has_calls) {
        buffer_put_u8(&division->own_answers, UPDATE_ANSWERS);
        for (uint32_t i = 0; i < held->step_count; i++)
            buffer_put_bytes(&division->own_answers, reader_bytes(&division->answers));
    } else if (division->whole->answers.size == 0) {
        update_run_all(&division->run, buffer_bytes(&held->update));
    } else if (!key_state_decode(reader_bytes(&division->answers), &division->before)) {
        return (struct operation_result){.status = OPERATION_IN_DOUBT,
                                         .reason = "the replica's answer cannot be read"};
    }
    if (is_expired_for(held, &division->before, division->now))
        division->before = (struct key_state){0};
    return (struct operation_result){.before = &division->before,
                                     .answers = buffer_bytes(&division->own_answers),
                                     .existed = division->before.exists};
}

void write_chain_complete(struct session *session, uint64_t sequence,
                          const struct operation_result *result, chain_completion *complete) {
    uint32_t count = link_of(session, sequence)->sharers;
    CHECK(count <= SHARERS_MAX);
    link_of(session, sequence)->sharers = 0;
    if (has_met_limit(result)) {
        repeat_alone(session, sequence, count);
        return;
    }
    struct division division = {.whole = result,
                                .only_reads = link_of(session, sequence)->held->kind == HELD_READ,
                                .now = node_wall(session->node),
                                .answers = key_runner_answers(result->answers)};
    if (result->status == OPERATION_OK)
        division.run.state = result->before != NULL ? *result->before
                                                    : (struct key_state){.exists = result->existed};
    else if (!division.only_reads)
        count = release_reads(session, sequence, count,
                              result->status == OPERATION_IN_DOUBT ||
                                  result->status == OPERATION_FAILED);
    struct held_write *ended[SHARERS_MAX]; /* the state may borrow the value of any of them */
    for (uint32_t i = 0; i < count; i++) {
        struct chain_link *link = link_of(session, sequence);
        uint64_t next = link->next;
        ended[i] = link->held;
        *link = (struct chain_link){.next = i + 1 == count ? next : 0};
        struct operation_result share = next_share(&division, ended[i]);
        complete(session, sequence, 0, &share);
        sequence = next;
    }
    for (uint32_t i = 0; i < count; i++)
        held_write_destroy(ended[i]);
    buffer_deinit(&division.own_answers);
}
