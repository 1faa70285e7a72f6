#include "engine/node/client/session/write_chain.h"

#include "engine/node/client/session/session.h"

/* The usual answers of so many fit into OPERATION_ROOM_SMALL. */
enum { SHARERS_MAX = 64, SHARED_BYTES_MAX = 128 << 10 };

struct held_write {
    struct operation operation; /* a read or an update */
    struct buffer key, update;
    uint32_t step_count;
    bool has_calls;
    bool takes_ballot;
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

/* A shared update has one time, and a guard would skip the steps of the others. */
static void examine_steps(struct held_write *held) {
    struct reader steps = reader_of(steps_of(held));
    for (struct update_step step; update_next_step(&steps, &step); held->step_count++) {
        held->has_calls |= step.verb == STEP_CALL;
        held->goes_alone |= step.deadline != 0 || step.verb == STEP_GUARD;
    }
    held->goes_alone |= held->step_count == 0;
}

void write_chain_hold(struct session *session, uint64_t sequence,
                      const struct operation *operation) {
    struct chain_link *link = link_of(session, sequence);
    struct chain_link *before = link_of(session, link->behind - 1);
    CHECK(link->held == NULL && before->next == 0 && operation->context == NULL);
    struct held_write *held = link->held = memory_allocate_zeroed(1, sizeof *held);
    before->next = sequence;
    held->operation = *operation;
    if (operation->kind == OPERATION_PUT || operation->kind == OPERATION_DELETE)
        held->operation = operation_as_update(operation, node_wall(session->node), &held->update);
    else
        buffer_append(&held->update, operation->value);
    buffer_append(&held->key, operation->key);
    held->operation.key = buffer_bytes(&held->key);
    held->operation.value = buffer_bytes(&held->update);
    examine_steps(held);
    struct update_summary summary;
    held->takes_ballot = node_weaker_keyspace_of(session->node, operation->key)->linearizable ||
                         (update_summarize(held->operation.value, &summary) && summary.may_replace);
}

/* --- submitting ------------------------------------------------------------------------------- */

/* Beside calls, each step's answer has only as much of the state as that step needs. A write of
 * several steps that has no calls of its own expects one state for all of them. A ballot needs a
 * majority, which must not be asked of a write that needs none by itself. */
static uint32_t count_sharers(const struct session *session, const struct chain_link *link) {
    struct bytes key = link->held->operation.key;
    if (!session_has_ballots(session, key))
        return 1;
    bool takes_ballot = link->held->takes_ballot, has_calls = false, needs_one_state = false;
    size_t bytes = 0;
    for (uint32_t count = 1;; count++, link = link_of(session, link->next)) {
        const struct held_write *held = link->held;
        has_calls |= held->has_calls;
        needs_one_state |= !held->has_calls && held->step_count > 1;
        bytes += held->update.size;
        if (held->goes_alone || (has_calls && needs_one_state) || bytes > SHARED_BYTES_MAX ||
            held->takes_ballot != takes_ballot || !bytes_equal(held->operation.key, key))
            return count > 1 ? count - 1 : 1;
        if (count == SHARERS_MAX || link->next == 0)
            return count;
    }
}

static void submit_alone(struct session *session, struct chain_link *link) {
    struct held_write *held = link->held;
    link->held = NULL;
    node_submit(session->node, &held->operation);
    held_write_destroy(held);
}

/* The operation may complete, and so free the held writes, before node_submit() returns. */
static void submit_shared(struct session *session, struct chain_link *link, uint32_t count) {
    struct operation operation = link->held->operation;
    struct buffer key = {0}, update = {0};
    buffer_append(&key, operation.key);
    buffer_append(&update, operation.value);
    link->sharers = count;
    for (uint32_t i = 1; i < count; i++) {
        link = link_of(session, link->next);
        buffer_append(&update, steps_of(link->held));
    }
    operation.key = buffer_bytes(&key);
    operation.value = buffer_bytes(&update);
    node_count_merged_writes(session->node, count);
    node_submit(session->node, &operation);
    buffer_deinit(&key);
    buffer_deinit(&update);
}

void write_chain_submit_ready(struct session *session) {
    session->is_running = true;
    /* What completes at once adds to the list. */
    for (uint32_t i = 0; i < session->ready_writes.count; i++) {
        struct chain_link *link = link_of(session, session->ready_writes.items[i]);
        uint32_t count = count_sharers(session, link);
        if (count == 1)
            submit_alone(session, link);
        else
            submit_shared(session, link, count);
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

/* Goes through the result of a shared update, write by write. */
struct division {
    const struct operation_result *whole;
    struct reader answers; /* that are left, if the update has calls */
    struct update_run run; /* if it has none: up to the next write */
    struct key_state before;
    struct buffer own_answers;
};

static struct operation_result next_share(struct division *division,
                                          const struct held_write *held) {
    if (division->whole->status != OPERATION_OK)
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
    struct division division = {.whole = result, .answers = key_runner_answers(result->answers)};
    if (result->status == OPERATION_OK)
        division.run.state = *result->before;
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
