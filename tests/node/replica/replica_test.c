/* A peer asks a replica for everything that it can, while the disk, the link or memory hold things
 * up. A model that never waits knows each answer. */
#include "engine/base/hash.h"
#include "engine/base/prng.h"
#include "engine/node/peers/peers.h"
#include "engine/node/replica/replica_state.h"
#include "tests/node/support/whole/puppet.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>

#include <cmocka.h>

/* A cell is a key in the node's own copy, or in its hints for a member. The last two targets are
 * no good: the node itself, and nobody. */
static const char *const TARGETS[] = {NULL, "n1", "n2", "n0", "n9"};
enum { KEYS = 40, SYNCED_KEYS = 4, VALID_TARGETS = 3, CELLS = KEYS * 5, ACTORS = 3, ROUNDS = 60 };
enum { KNOWN = 1 /* the timestamp up to which the node knows every write */ };

struct cell {
    struct buffer held, next; /* encoded: now, and once the write under way is done */
    bool is_asked, is_answered;
    struct peer_message wanted;
};

/* What is in the way during a round. */
struct round {
    bool disk_is_held, memory_is_short, link_is_full;
    bool is_late;     /* for longer than a request may take */
    bool link_breaks; /* before any answer */
    bool has_bounds;  /* so any request may be answered BUSY */
};

struct fixture {
    struct small_cluster *cluster;
    struct node *node;
    struct puppet puppets[2];
    struct link_id link;
    struct prng prng;
    struct round round;
    struct cell cells[CELLS];
    uint64_t counter, refused;
};

static void tiny_store(struct node_config *config) {
    config->partition_count = 16;
    config->store.memtable_bytes = 16384;
    config->store.block_bytes = 256;
    config->store.cache_bytes = 1024;
}

/* --- answers ---------------------------------------------------------------------------------- */

static void take_answer(struct fixture *fixture, const struct peer_message *answer) {
    struct cell *cell = &fixture->cells[answer->request - 1];
    const struct peer_message *wanted = &cell->wanted;
    assert_true(cell->is_asked && !cell->is_answered);
    assert_int_equal(answer->kind, wanted->kind);
    cell->is_answered = true;
    if (answer->status == PEER_BUSY && fixture->round.has_bounds) {
        fixture->refused++;
        return;
    }
    assert_int_equal(answer->status == PEER_UNWRITTEN ? PEER_OK : answer->status, wanted->status);
    if (wanted->status != PEER_OK && wanted->status != PEER_LARGE)
        return;
    if (answer->kind != PEER_TREE_SYNC_REPLY) {
        assert_int_equal(answer->at.value, wanted->at.value);
        assert_int_equal(answer->digest, wanted->digest);
        assert_true(bytes_equal(answer->payload, wanted->payload));
        /* It may be durable unasked. */
        assert_int_equal(answer->flags & (wanted->flags | PEER_FLAG_EXISTED), wanted->flags);
    }
    if (answer->kind != PEER_READ_REPLY) {
        buffer_clear(&cell->held);
        buffer_append(&cell->held, buffer_bytes(&cell->next));
    }
}

static bool hear(void *context, struct link_id link, struct bytes bytes) {
    struct fixture *fixture = context;
    struct peer_message answer;
    (void)link;
    for (size_t at = 0, used; at < bytes.size; at += used) {
        assert_int_equal(
            peer_message_decode(bytes_slice(bytes, at, bytes.size - at), &used, &answer),
            PEER_FRAME_OK);
        bool is_notice = answer.kind == PEER_UPDATE_REPLY && answer.request == 0;
        if (!is_notice && answer.kind != PEER_WELCOME && answer.kind != PEER_INTRODUCTION)
            take_answer(fixture, &answer);
    }
    return !fixture->round.link_is_full;
}

/* --- questions, and what the model answers ---------------------------------------------------- */

static bool draw(struct fixture *fixture, uint32_t one_in) {
    return prng_chance(&fixture->prng, 1, one_in);
}

static void draw_read(struct fixture *fixture, struct cell *cell, struct peer_message *question) {
    /* The lowered bound on bytes would also end a link with a few large answers. */
    bool any_size = !draw(fixture, 4) &&
                    !(fixture->round.has_bounds && cell->held.size > PEER_SMALL_OBJECT_MAX);
    question->kind = PEER_READ;
    question->flags |= any_size ? PEER_FLAG_ANY_SIZE : 0;
    cell->wanted =
        (struct peer_message){.kind = PEER_READ_REPLY, .at = {question->member == 0 ? KNOWN : 0}};
    if (any_size && fixture->round.link_is_full && fixture->round.is_late) {
        cell->wanted.status = PEER_BUSY;
    } else if (!any_size && cell->held.size > PEER_SMALL_OBJECT_MAX) {
        cell->wanted.status = PEER_LARGE;
        cell->wanted.digest = cell->held.size;
    } else {
        cell->wanted.payload = buffer_bytes(&cell->held);
    }
}

/* A plain write or delete at any time, by one who knows what is held here or nothing. */
static void draw_write(struct fixture *fixture, struct cell *cell, struct peer_message *question,
                       struct buffer *payload) {
    static const uint8_t VALUE[PEER_SMALL_OBJECT_MAX];
    static struct object held, sent;
    /* Only several large values at once reach the bound on bytes. */
    bool is_large = draw(fixture, fixture->round.has_bounds ? 5 : 40);
    struct object_write write = {
        .counter = ++fixture->counter,
        .value = bytes_of(VALUE, is_large ? sizeof VALUE : fixture->counter % 500),
        .at = {KNOWN + 1 + fixture->counter + prng_below(&fixture->prng, 1000)},
        .tombstone = draw(fixture, 3),
        .blind = true};
    object_clear(&held);
    object_clear(&sent);
    assert_true(cell->held.size == 0 || object_decode(buffer_bytes(&cell->held), &held));
    if (draw(fixture, 3))
        sent = held;
    uint64_t actor = 1 + prng_below(&fixture->prng, ACTORS);
    assert_int_equal(object_write(&sent, actor, NULL, &write, &question->dot), OBJECT_OK);
    object_settle(&sent);
    object_encode(&sent, payload);
    question->kind = PEER_WRITE;
    question->flags |= draw(fixture, 2) ? PEER_FLAG_DURABLE : 0;
    write.value.size = write.tombstone ? 0 : write.value.size;
    cell->wanted = (struct peer_message){.kind = PEER_WRITE_REPLY,
                                         .status = fixture->round.memory_is_short ? PEER_BUSY : 0,
                                         .flags = question->flags & PEER_FLAG_DURABLE,
                                         .at = object_newer_than(&held, &write)};
    for (uint32_t i = 0; i < held.sibling_count && object_live_count(&sent) == 0; i++) {
        if (held.siblings[i].flags == SIBLING_BLIND &&
            !vector_covers(&sent.vector, held.siblings[i].dot))
            cell->wanted.flags |= PEER_FLAG_EXISTED;
    }
    assert_int_equal(object_merge(&held, &sent, &(struct arena){0}), OBJECT_OK);
    object_settle(&held);
    if (object_live_count(&held) > 0)
        cell->wanted.flags &= ~(uint32_t)PEER_FLAG_EXISTED;
    buffer_clear(&cell->next);
    object_encode(&held, &cell->next);
}

/* The same write, as an exchange of trees sends it. */
static void turn_into_sync(struct cell *cell, struct peer_message *question,
                           struct buffer *payload) {
    struct buffer entries = {0};
    buffer_put_bytes(&entries, question->key);
    buffer_put_bytes(&entries, buffer_bytes(payload));
    buffer_deinit(payload);
    *payload = entries;
    *question = (struct peer_message){.kind = PEER_TREE_SYNC, .request = question->request};
    cell->wanted.kind = PEER_TREE_SYNC_REPLY;
    if (cell->wanted.status == PEER_BUSY) /* for lack of memory */
        cell->wanted.status = PEER_NO_SPACE;
}

static void ask(struct fixture *fixture, uint32_t index, bool writes) {
    struct cell *cell = &fixture->cells[index];
    const char *target = TARGETS[index / KEYS];
    char key[16];
    (void)snprintf(key, sizeof key, "key:%u", index % KEYS);
    struct buffer payload = {0};
    struct peer_message question = {.request = index + 1,
                                    .key = bytes_of_text(key),
                                    .flags = target == NULL ? 0 : PEER_FLAG_HINT,
                                    .member = target == NULL ? 0 : hash64(bytes_of_text(target))};
    bool is_valid =
        target == NULL ? node_owns(fixture->node, question.key) : index / KEYS < VALID_TARGETS;
    /* A sync that waits for a block rightly finds memory again, and the model knows no blocks. */
    bool is_foreseeable = !fixture->round.disk_is_held || !fixture->round.memory_is_short;
    bool is_sync = writes && is_valid && index < SYNCED_KEYS && is_foreseeable;
    if (writes)
        draw_write(fixture, cell, &question, &payload);
    else
        draw_read(fixture, cell, &question);
    if (is_sync) {
        turn_into_sync(cell, &question, &payload);
    } else if (writes && !fixture->round.memory_is_short && draw(fixture, 20)) {
        payload.size = draw(fixture, 2) ? 0 : payload.size - 1;
        is_valid = false;
    }
    if (!is_valid)
        cell->wanted.status = PEER_REFUSED;
    question.payload = buffer_bytes(&payload);
    cell->is_asked = true;
    puppet_says(&fixture->puppets[0], 0, fixture->link, &question);
    buffer_deinit(&payload);
}

/* --- rounds ----------------------------------------------------------------------------------- */

static void set_hindrances(struct fixture *fixture, struct round round) {
    fixture->round = round;
    small_cluster_hold_disk(fixture->cluster, 0, round.disk_is_held);
    small_cluster_short_of_memory(fixture->cluster, 0, round.memory_is_short);
    small_cluster_congest(fixture->cluster, 0, fixture->link,
                          round.link_is_full ? PEER_BEFORE_LARGE_MAX + 1 : 0);
}

/* No cell is asked twice in a round, so the order of the answers changes none of them. */
static void play(struct fixture *fixture, struct round round) {
    struct small_cluster *cluster = fixture->cluster;
    uint32_t left_out = 2 + prng_below(&fixture->prng, 8), read = 1 + prng_below(&fixture->prng, 3);
    struct instant asked_at = fixture->node->asked_at;
    set_hindrances(fixture, round);
    for (uint32_t i = 0; i < CELLS; i++) {
        if (!draw(fixture, left_out))
            ask(fixture, i, !round.link_breaks && !draw(fixture, read));
    }
    small_cluster_run(cluster, duration_of_milliseconds(round.is_late ? 2500 : 10));
    if (round.link_breaks) {
        small_cluster_leave(cluster, 0, fixture->link);
        small_cluster_run(cluster, duration_of_milliseconds(1));
    }
    set_hindrances(fixture, (struct round){.has_bounds = round.has_bounds});
    small_cluster_run(cluster, duration_of_milliseconds(100));
    assert_int_equal(fixture->node->replica->jobs_in_use, 0);
    assert_true(instant_before(asked_at, fixture->node->asked_at)); /* so repairs give way */
    for (uint32_t i = 0; i < CELLS; i++) {
        struct cell *cell = &fixture->cells[i];
        assert_true(cell->is_answered == cell->is_asked || round.link_breaks);
        cell->is_asked = cell->is_answered = false;
    }
    if (round.link_breaks)
        fixture->link = puppet_dial(&fixture->puppets[0], 0);
}

static struct fixture *begin(uint64_t seed) {
    struct fixture *fixture = calloc(1, sizeof *fixture);
    assert_non_null(fixture);
    prng_init(&fixture->prng, seed, 0);
    fixture->cluster = small_cluster_create(&(struct small_cluster_options){
        .nodes = 3, .n = 2, .r = 1, .w = 1, .sync = STORE_SYNC_NEVER, .configure = tiny_store});
    for (uint32_t i = 0; i < 2; i++)
        puppet_play(&fixture->puppets[i], fixture->cluster, i + 1);
    small_cluster_start(fixture->cluster, 0);
    small_cluster_run(fixture->cluster, duration_of_seconds(3));
    fixture->node = small_cluster_node(fixture->cluster, 0);
    for (uint32_t i = 0; i < fixture->node->config.partition_count; i++)
        fixture->node->replica->horizon.known[i].value = KNOWN;
    small_cluster_listen(fixture->cluster, hear, fixture);
    fixture->link = puppet_dial(&fixture->puppets[0], 0);
    return fixture;
}

static void end(struct fixture *fixture) {
    (void)small_cluster_audit(fixture->cluster, 0);
    for (uint32_t i = 0; i < 2; i++)
        puppet_end(&fixture->puppets[i]);
    for (uint32_t i = 0; i < CELLS; i++) {
        buffer_deinit(&fixture->cells[i].held);
        buffer_deinit(&fixture->cells[i].next);
    }
    small_cluster_destroy(fixture->cluster);
    free(fixture);
}

static void waiting_changes_no_answer(void **state) {
    (void)state;
    struct fixture *fixture = begin(1);
    for (uint32_t i = 0; i < ROUNDS; i++)
        play(fixture, (struct round){.disk_is_held = draw(fixture, 2),
                                     .memory_is_short = draw(fixture, 8),
                                     .link_is_full = draw(fixture, 2),
                                     .is_late = draw(fixture, 3),
                                     .link_breaks = draw(fixture, 8)});
    end(fixture);
}

static void expect_bounds(void *context, struct node *node) {
    (void)context;
    assert_true(node->replica->jobs_in_use <= node->config.requests_max);
    assert_true(node->replica->job_bytes <=
                node->config.peer_output_bytes_max + ACTORS * (PEER_SMALL_OBJECT_MAX + 100));
}

static void what_would_wait_beyond_a_bound_is_refused_and_not_done(void **state) {
    (void)state;
    for (uint32_t is_of_bytes = 0; is_of_bytes < 2; is_of_bytes++) {
        struct fixture *fixture = begin(2);
        if (is_of_bytes)
            fixture->node->config.peer_output_bytes_max = 1 << 16;
        else
            fixture->node->config.requests_max = 8;
        small_cluster_watch(fixture->cluster, expect_bounds, NULL);
        for (uint32_t i = 0; i < ROUNDS / 2; i++)
            play(fixture, (struct round){.disk_is_held = true, .has_bounds = true});
        assert_true(fixture->refused > 0);
        end(fixture);
    }
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(waiting_changes_no_answer),
        cmocka_unit_test(what_would_wait_beyond_a_bound_is_refused_and_not_done),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
