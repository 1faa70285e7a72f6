#include "harness/clients/inspector_internal.h"

#include "engine/base/hash.h"
#include "engine/base/text.h"
#include "harness/base/sparse_array.h"
#include "harness/judge/ledger/generations.h"
#include "harness/judge/oracles/oracle_updates.h"
#include "harness/judge/record/written_value.h"

#include <stdlib.h>
#include <string.h>

enum {
    TICK_MILLISECONDS = 100,
    SAMPLE_PATIENCE_SECONDS = 2,
    FINAL_PATIENCE_SECONDS = 10,
};

enum { FIELD_ACTOR, FIELD_COUNTER, FIELD_TIMESTAMP, FIELD_KIND, FIELD_VALUE, DLOCAL_FIELDS };
enum { FIELD_SUM = DLOCAL_FIELDS + 1 };

struct inspector *inspector_create(const struct inspector_setup *setup) {
    uint32_t nodes = setup->history->scenario->cluster.node_count;
    struct inspector *inspector = calloc(1, sizeof *inspector + nodes * sizeof *inspector->links);
    CHECK(inspector != NULL);
    inspector->setup = *setup;
    world_stream(setup->world, setup->host, "inspector", &inspector->prng);
    size_t owners = (size_t)setup->history->key_count * NODE_REPLICAS_MAX + 1;
    inspector->digests = sparse_array_create(owners, sizeof *inspector->digests);
    inspector->answers = sparse_array_create(owners, sizeof *inspector->answers);
    return inspector;
}

void inspector_destroy(struct inspector *inspector) {
    if (inspector == NULL)
        return;
    for (uint32_t i = 0; i < inspector->setup.history->scenario->cluster.node_count; i++)
        connection_deinit(&inspector->links[i].connection);
    for (uint32_t key = 0; key < inspector->setup.history->key_count; key++) {
        for (uint32_t i = 0; i < NODE_REPLICAS_MAX && inspector_was_written(inspector, key); i++)
            free(inspector->answers[(size_t)key * NODE_REPLICAS_MAX + i]);
    }
    sparse_array_destroy(inspector->answers);
    sparse_array_destroy(inspector->digests);
    buffer_deinit(&inspector->scratch);
    free(inspector);
}

/* --- asking ----------------------------------------------------------------------------------- */

static void connect_to(struct inspector *inspector, uint32_t node, struct effects *effects) {
    const char *name = inspector->setup.history->scenario->cluster.nodes[node].name;
    connection_dial(&inspector->links[node].connection, &inspector->links_made, bytes_of_text(name),
                    effects);
}

/* Puts a question behind those that `scratch` has, until send_questions(). */
static void ask(struct inspector *inspector, uint32_t node, struct question question) {
    struct inspector_link *link = &inspector->links[node];
    CHECK(link->count < UNDER_WAY_MAX && link->connection.is_open);
    struct buffer key = {0};
    uint8_t database = history_key_name(inspector->setup.history, question.key, &key);
    link->has_left_database_0 |= database != 0;
    question.selects = link->has_left_database_0;
    if (question.selects)
        reply_put_select(&inspector->scratch, database);
    struct bytes words[2] = {bytes_of_text("DLOCAL"), buffer_bytes(&key)};
    reply_put_command(&inspector->scratch, words, 2);
    buffer_deinit(&key);
    question.asked = world_now(inspector->setup.world);
    link->under_way[(link->first + link->count++) % UNDER_WAY_MAX] = question;
}

static void send_questions(struct inspector *inspector, uint32_t node, struct effects *effects) {
    struct bytes questions = buffer_bytes(&inspector->scratch);
    if (questions.size > 0)
        connection_send(&inspector->links[node].connection, questions, effects);
}

/* Asks a node for as much as the link takes, as soon as half of what was asked is answered. */
static void ask_on(struct inspector *inspector, uint32_t node, struct effects *effects) {
    struct inspector_link *link = &inspector->links[node];
    uint32_t keys = inspector->setup.history->key_count;
    if (!inspector->inspecting || link->next_key >= keys || link->count > UNDER_WAY_MAX / 2)
        return;
    if (!connection_is_dialled(&link->connection))
        connect_to(inspector, node, effects);
    buffer_clear(&inspector->scratch);
    for (; link->connection.is_open && link->count < UNDER_WAY_MAX && link->next_key < keys;
         link->next_key++) {
        uint32_t key = link->next_key;
        uint32_t owners =
            inspector_was_written(inspector, key) ? inspector_owner_count(inspector, key) : 0;
        for (uint32_t i = 0; i < owners; i++) {
            if (inspector_owner_of(inspector, key, i) == node &&
                !inspector_is_answered(inspector, key, i)) {
                ask(inspector, node, (struct question){.key = key, .owner = i});
                link->has_asked = true;
            }
        }
    }
    send_questions(inspector, node, effects);
}

static void ask_sample(struct inspector *inspector, struct effects *effects) {
    const struct history *history = inspector->setup.history;
    uint32_t key = prng_below(&inspector->prng, history->key_count);
    uint32_t owners = inspector_owner_count(inspector, key);
    uint32_t owner = prng_below(&inspector->prng, replicas_sized_for(owners));
    if (!inspector_was_written(inspector, key) || owners == 0)
        return;
    owner %= owners;
    uint32_t node = inspector_owner_of(inspector, key, owner);
    struct inspector_link *link = &inspector->links[node];
    if (!connection_is_dialled(&link->connection)) {
        connect_to(inspector, node, effects);
    } else if (link->connection.is_open && link->count < UNDER_WAY_MAX) {
        buffer_clear(&inspector->scratch);
        ask(inspector, node, (struct question){.key = key, .owner = owner, .sample = true});
        send_questions(inspector, node, effects);
    }
}

/* --- answers ---------------------------------------------------------------------------------- */

struct shown_sibling {
    struct dot dot;
    bool is_tombstone, is_shed;
    struct bytes value;
    int64_t sum;
};

/* [actor, counter, timestamp, kind, value]; deadline and sum may follow. The digest gets all but
 * the kind and the value, in which replicas may differ once one has shed it. */
static bool decode_sibling(struct reply_reader *reader, struct shown_sibling *sibling,
                           uint64_t *digest) {
    struct reply reply;
    if (reply_next(reader, &reply) != REPLY_WHOLE || reply.kind != REPLY_ARRAY ||
        reply.integer < DLOCAL_FIELDS)
        return false;
    for (int64_t field = 0, fields = reply.integer; field < fields; field++) {
        if (reply_next_value(reader, &reply) != REPLY_WHOLE)
            return false;
        if (field == FIELD_KIND) {
            sibling->is_tombstone = bytes_equal(reply.text, bytes_of_text("tombstone"));
            sibling->is_shed = bytes_equal(reply.text, bytes_of_text("expired"));
        } else if (field == FIELD_VALUE) {
            sibling->value = reply.text;
        } else if (field == FIELD_ACTOR) {
            char digits[2 * sizeof(uint64_t) + 1] = {0};
            if (reply.text.size != sizeof digits - 1)
                return false;
            memcpy(digits, reply.text.data, reply.text.size);
            sibling->dot.actor = strtoull(digits, NULL, 16);
            *digest = hash_mix(*digest, sibling->dot.actor);
        } else {
            if (field == FIELD_COUNTER)
                sibling->dot.counter = (uint64_t)reply.integer;
            if (field == FIELD_SUM)
                sibling->sum = reply.integer;
            *digest = hash_mix(*digest, (uint64_t)reply.integer);
        }
    }
    return true;
}

/* A round of consensus stores a counter as a number, to which plain increments may add. */
static uint64_t counter_of(const struct shown_sibling *sibling) {
    int64_t number;
    return (uint64_t)sibling->sum +
           (text_parse_i64(sibling->value, &number) ? (uint64_t)number : 0);
}

/* A shed value counts as the write that it was. */
static bool decode_state(struct inspector *inspector, struct bytes bytes, uint32_t key) {
    struct history *history = inspector->setup.history;
    struct reply_reader reader = {.bytes = bytes};
    struct reply reply;
    struct replica_state *state = &inspector->state;
    state->live.count = 0;
    state->tombstones = 0;
    state->has_counter = false;
    state->sum = 0;
    state->digest = 1;
    if (reply_next(&reader, &reply) != REPLY_WHOLE || reply.kind != REPLY_ARRAY)
        return false;
    for (int64_t i = 0; i < reply.integer; i++) {
        struct shown_sibling sibling = {0};
        if (!decode_sibling(&reader, &sibling, &state->digest))
            return false;
        uint32_t id = sibling.is_shed ? generations_shed_write(history, key, sibling.dot) : 0;
        bool is_counter =
            !sibling.is_tombstone && !sibling.is_shed && history->keys[key].last_update != 0 &&
            (sibling.value.size == 0 || is_plain_counter(history, key, sibling.value));
        /* Only the ledger knows which write a shed value was. */
        sibling.is_tombstone |= sibling.is_shed && history->truth.is_real;
        state->tombstones += sibling.is_tombstone;
        state->has_counter |= is_counter;
        if (is_counter)
            state->sum = (int64_t)((uint64_t)state->sum + counter_of(&sibling));
        bool is_written = !sibling.is_tombstone && !is_counter;
        if (is_written && id == 0 && !history_decode(history, sibling.value, key, &id)) {
            history_saw_phantom(history, key, sibling.value, world_now(inspector->setup.world));
            return false;
        }
        if (is_written && !id_set_add(&state->live, id))
            return false;
        state->digest = hash_mix(state->digest, (uint64_t)id << 1 | sibling.is_tombstone) | 1;
    }
    return true;
}

const struct id_set *inspector_values_in(struct inspector *inspector, struct bytes reply,
                                         uint32_t key) {
    return decode_state(inspector, reply, key) ? &inspector->state.live : NULL;
}

static void take_answer(struct inspector *inspector, uint32_t node, struct bytes bytes) {
    struct inspector_link *link = &inspector->links[node];
    struct question question = link->under_way[link->first];
    link->first = (link->first + 1) % UNDER_WAY_MAX;
    link->count--;
    struct instant now = world_now(inspector->setup.world);
    /* An error (recovering, busy): it is asked again when all others were. */
    if (bytes.data[0] == '-') {
        inspector_keep_refusal(inspector, &question, bytes);
        return;
    }
    if (!decode_state(inspector, bytes, question.key)) {
        history_fail(
            inspector->setup.history,
            VIOLATION(ORACLE_PHANTOM_VALUES, now, .node = named(node), .key = named(question.key)),
            "%s answered DLOCAL with what is no reply to it",
            inspector->setup.history->scenario->cluster.nodes[node].name);
        return;
    }
    if (!inspector->setup.has_given_away(inspector->setup.context, node, question.key))
        oracle_check_sample(inspector->setup.history, inspector->setup.samples, node, question.key,
                            &inspector->state, question.asked, now);
    if (!question.sample && inspector->inspecting)
        inspector_keep_final(inspector, &question);
}

static void hang_up(struct inspector_link *link, struct effects *effects) {
    connection_hang_up(&link->connection, effects);
    link->count = 0;
}

static void take_answers(struct inspector *inspector, uint32_t node, struct effects *effects) {
    struct inspector_link *link = &inspector->links[node];
    struct bytes reply;
    enum reply_state state;
    while ((state = connection_next_reply(&link->connection, &reply)) != REPLY_CUT) {
        /* A node that recovers for long sends its waiting connections away, also silent ones. */
        if (state != REPLY_MALFORMED && link->count == 0 &&
            bytes_start_with(reply, bytes_of_text("-LOADING"))) {
            hang_up(link, effects);
            return;
        }
        if (state == REPLY_MALFORMED || link->count == 0) {
            history_fail(inspector->setup.history,
                         VIOLATION(ORACLE_PHANTOM_VALUES, world_now(inspector->setup.world),
                                   .node = named(node)),
                         "%s sent the inspector bytes that are no reply to anything",
                         inspector->setup.history->scenario->cluster.nodes[node].name);
            hang_up(link, effects);
            return;
        }
        if (link->under_way[link->first].selects)
            link->under_way[link->first].selects = false;
        else
            take_answer(inspector, node, reply);
    }
    ask_on(inspector, node, effects);
}

/* --- the program ------------------------------------------------------------------------------ */

/* A host that only waits for answers never hears that the other side has lost its power. So the
 * inspector gives up a link on which nothing comes back, and asks its questions on another. */
static void give_up_silent_links(struct inspector *inspector, struct effects *effects) {
    struct instant now = world_now(inspector->setup.world);
    for (uint32_t i = 0; i < inspector->setup.history->scenario->cluster.node_count; i++) {
        struct inspector_link *link = &inspector->links[i];
        const struct question *oldest = &link->under_way[link->first];
        uint32_t patience = oldest->sample ? SAMPLE_PATIENCE_SECONDS : FINAL_PATIENCE_SECONDS;
        if (link->count == 0 ||
            !instant_reached(now, instant_after(oldest->asked, duration_of_seconds(patience))))
            continue;
        hang_up(link, effects);
    }
}

static void tick(struct inspector *inspector, struct instant now, struct effects *effects) {
    const struct scenario *scenario = inspector->setup.history->scenario;
    inspector->due = instant_after(now, duration_of_milliseconds(TICK_MILLISECONDS));
    give_up_silent_links(inspector, effects);
    if (inspector->inspecting) {
        for (uint32_t i = 0; i < scenario->cluster.node_count; i++) {
            struct inspector_link *link = &inspector->links[i];
            /* When to ask again what was not answered: never sooner than at the next tick. */
            if (link->has_asked && link->count == 0 &&
                link->next_key == inspector->setup.history->key_count) {
                link->next_key = 0;
                link->has_asked = false;
            }
            ask_on(inspector, i, effects);
        }
        return;
    }
    struct duration every = scenario->expect.sample_every;
    if (every.nanoseconds == 0 || inspector->setup.history->key_count == 0)
        return;
    if (instant_reached(now, inspector->next_sample)) {
        ask_sample(inspector, effects);
        inspector->next_sample = instant_after(now, every);
    }
    inspector->due = instant_earlier(inspector->due, inspector->next_sample);
}

static void inspector_step(void *instance, const struct event *event, struct effects *effects) {
    struct inspector *inspector = instance;
    effects_clear(effects);
    if (event->kind == EVENT_START) {
        tick(inspector, event->now, effects);
        return;
    }
    if (event->kind == EVENT_TIMEOUT) {
        if (instant_reached(event->now, inspector->due))
            tick(inspector, event->now, effects);
        return;
    }
    for (uint32_t node = 0; node < inspector->setup.history->scenario->cluster.node_count; node++) {
        enum connection_news news = connection_hear(&inspector->links[node].connection, event);
        if (news == CONNECTION_CLOSED)
            hang_up(&inspector->links[node], effects);
        else if (news != CONNECTION_NO_NEWS)
            take_answers(inspector, node, effects);
    }
}

static struct instant inspector_deadline(const void *instance) {
    return ((const struct inspector *)instance)->due;
}

struct program inspector_program(struct inspector *inspector) {
    return lasting_program(inspector, inspector_step, inspector_deadline);
}
