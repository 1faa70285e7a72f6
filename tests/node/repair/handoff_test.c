/* A node keeps hints that one puppet sends for another. That one answers their deliveries in any
 * order and in any way, and keeps only what it calls durable. */
#include "engine/base/hash.h"
#include "engine/base/prng.h"
#include "engine/data/object/object.h"
#include "engine/node/repair/repair.h"
#include "engine/node/replica/hints.h"
#include "tests/node/support/whole/puppet.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>

#include <cmocka.h>

enum { KEYS = 2 * HINT_WINDOW, ACTOR = 7, STEPS = 1500, SEEDS = 6 };

struct delivery {
    uint64_t request, counter;
    uint32_t key;
};

struct fixture {
    struct small_cluster *cluster;
    struct puppet writer, owner;
    struct link_id link; /* of the writer */
    struct prng prng;
    uint64_t written[KEYS], kept[KEYS]; /* counters of the last write, and of the owner's */
    LIST_OF(struct delivery) unanswered;
};

static void with_small_cache(struct node_config *config) {
    config->partition_count = 4;
    config->handoff_interval = duration_of_milliseconds(20);
    config->reconnect_after = duration_of_milliseconds(10);
    config->store.memtable_bytes = 1024;
    config->store.block_bytes = 256;
    config->store.cache_bytes = 1024;
}

static void without_cache(struct node_config *config) {
    with_small_cache(config);
    config->store.cache_bytes = 1;
}

/* Nothing waits for a block, so more waits for room. */
static void with_large_cache(struct node_config *config) {
    with_small_cache(config);
    config->store.cache_bytes = 1 << 20;
}

static bool put_off(struct puppet *puppet, const struct peer_message *asked,
                    struct peer_message *answer) {
    static struct object object;
    struct fixture *fixture = puppet->context;
    (void)answer;
    if (asked->kind != PEER_WRITE)
        return true;
    assert_true(object_decode(asked->payload, &object));
    *LIST_ADD(&fixture->unanswered) =
        (struct delivery){.request = asked->request,
                          .key = asked->key.data[0],
                          .counter = vector_counter(&object.vector, ACTOR)};
    return false;
}

/* Most writes leave the hint as large as it was. */
static void write_hint(struct fixture *fixture) {
    static struct object object;
    uint8_t key = (uint8_t)prng_below(&fixture->prng, KEYS);
    uint64_t counter = ++fixture->written[key];
    struct object_write write = {.counter = counter,
                                 .value = bytes_of_text(counter % 4 == 0 ? "longer" : "short"),
                                 .at = {counter},
                                 .blind = true};
    struct peer_message message = {.kind = PEER_WRITE,
                                   .request = 1,
                                   .flags = PEER_FLAG_HINT,
                                   .member = hash64(bytes_of_text("n2")),
                                   .key = bytes_of(&key, 1)};
    struct buffer payload = {0};
    object_clear(&object);
    assert_int_equal(object_write(&object, ACTOR, NULL, &write, &message.dot), OBJECT_OK);
    object_encode(&object, &payload);
    message.payload = buffer_bytes(&payload);
    puppet_says(&fixture->writer, 0, fixture->link, &message);
    buffer_deinit(&payload);
}

/* Any one of the deliveries, also of a link that is gone. */
static void answer_one(struct fixture *fixture, bool keeps) {
    if (fixture->unanswered.count == 0)
        return;
    uint32_t at = prng_below(&fixture->prng, fixture->unanswered.count);
    struct delivery delivery = fixture->unanswered.items[at];
    fixture->unanswered.items[at] = fixture->unanswered.items[--fixture->unanswered.count];
    struct peer_message answer = {
        .kind = PEER_WRITE_REPLY, .request = delivery.request, .flags = PEER_FLAG_DURABLE};
    if (!keeps) {
        answer.status = (enum peer_status)prng_below(&fixture->prng, PEER_STATUS_COUNT);
        answer.flags = 0;
    } else if (fixture->kept[delivery.key] < delivery.counter) {
        fixture->kept[delivery.key] = delivery.counter;
    }
    puppet_says(&fixture->owner, 0, fixture->owner.link, &answer);
}

static void answer_all(struct fixture *fixture) {
    small_cluster_hold_disk(fixture->cluster, 0, false);
    for (uint32_t i = 0; i < 50; i++) {
        while (fixture->unanswered.count > 0)
            answer_one(fixture, true);
        small_cluster_run(fixture->cluster, duration_of_milliseconds(10));
    }
    assert_int_equal(small_cluster_audit(fixture->cluster, 0).hints, 0);
    assert_memory_equal(fixture->kept, fixture->written, sizeof fixture->kept);
}

static void take_step(struct fixture *fixture) {
    uint32_t what = prng_below(&fixture->prng, 100);
    if (what < 45) {
        write_hint(fixture);
    } else if (what < 90) {
        answer_one(fixture, what < 80);
    } else if (what < 96) {
        small_cluster_hold_disk(fixture->cluster, 0, what < 94);
    } else if (what < 98) {
        small_cluster_leave(fixture->cluster, 0, fixture->owner.link);
    } else {
        small_cluster_hold_disk(fixture->cluster, 0, false);
        (void)small_cluster_audit(fixture->cluster, 0);
    }
    small_cluster_run(fixture->cluster, duration_of_milliseconds(prng_below(&fixture->prng, 4)));
}

static void begin(struct fixture *fixture, uint64_t seed, void (*configure)(struct node_config *)) {
    *fixture = (struct fixture){.owner = {.twist = put_off, .context = fixture}};
    prng_init(&fixture->prng, seed, 0);
    fixture->cluster = small_cluster_create(&(struct small_cluster_options){
        .nodes = 3, .n = 3, .r = 1, .w = 1, .configure = configure});
    puppet_play(&fixture->writer, fixture->cluster, 1);
    puppet_play(&fixture->owner, fixture->cluster, 2);
    small_cluster_start(fixture->cluster, 0);
    small_cluster_run(fixture->cluster, duration_of_seconds(1));
    fixture->link = puppet_dial(&fixture->writer, 0);
}

static void end(struct fixture *fixture) {
    LIST_DEINIT(&fixture->unanswered);
    puppet_end(&fixture->writer);
    puppet_end(&fixture->owner);
    small_cluster_destroy(fixture->cluster);
}

static void a_hint_goes_when_its_owner_has_all_of_it_and_not_before(void **state) {
    (void)state;
    for (uint64_t seed = 1; seed <= SEEDS; seed++) {
        struct fixture fixture;
        begin(&fixture, seed, seed % 2 == 0 ? with_small_cache : with_large_cache);
        for (uint32_t step = 1; step <= STEPS; step++) {
            take_step(&fixture);
            if (step % 150 == 0)
                answer_all(&fixture);
        }
        end(&fixture);
    }
}

/* Ordinary keys, which move what was stored before into tables. */
static void write_filler(struct fixture *fixture, uint32_t first, uint32_t count) {
    static struct object object;
    for (uint32_t i = first; i < first + count; i++) {
        char key[24];
        (void)snprintf(key, sizeof key, "filler%u", i);
        struct object_write write = {
            .counter = 1, .value = bytes_of_text("v"), .at = {1}, .blind = true};
        struct peer_message message = {.kind = PEER_WRITE, .request = 1, .key = bytes_of_text(key)};
        struct buffer payload = {0};
        object_clear(&object);
        assert_int_equal(object_write(&object, ACTOR, NULL, &write, &message.dot), OBJECT_OK);
        object_encode(&object, &payload);
        message.payload = buffer_bytes(&payload);
        puppet_says(&fixture->writer, 0, fixture->link, &message);
        buffer_deinit(&payload);
        small_cluster_run(fixture->cluster, duration_of_milliseconds(1));
    }
}

/* Begins a pass for a hint that is counted and lost, as after damage. True when the pass has gone
 * by some delivered hints, and waits for a disk that is held. */
static bool stop_in_mid_pass(struct fixture *fixture) {
    enum { PREFIX_BYTES = 9, EVENTS_MAX = 100 };
    struct node *node = small_cluster_node(fixture->cluster, 0);
    uint32_t owner = 0;
    while (node->member_ids[owner] != hash64(bytes_of_text("n2")))
        owner++;
    small_cluster_hold_disk(fixture->cluster, 0, true);
    hints_count(node, owner, 0, 1);
    handoff_kick(node, owner);
    /* This step tells the host of the new timer. */
    (void)small_cluster_ask(fixture->cluster, 0, "PING", NULL);
    small_cluster_run(fixture->cluster, duration_of_milliseconds(200));
    small_cluster_hold_disk(fixture->cluster, 0, false);
    for (uint32_t i = 0; i < EVENTS_MAX; i++) {
        if (store_scan_position(node->store, handoff_waiter(node, owner, NULL)).size >
            PREFIX_BYTES) {
            small_cluster_hold_disk(fixture->cluster, 0, true);
            return true;
        }
        small_cluster_run_events(fixture->cluster, 1);
    }
    return false;
}

/* The new hint may be stored in a place that the pass has gone by. */
static void a_pass_that_finds_none_does_not_forget_a_hint_that_came_meanwhile(void **state) {
    (void)state;
    enum { ROUNDS = 80 };
    uint32_t stopped = 0;
    for (uint32_t round = 1; round <= ROUNDS; round++) {
        struct fixture fixture;
        begin(&fixture, round, without_cache);
        for (uint32_t i = 0; i < KEYS; i++) {
            write_hint(&fixture);
            small_cluster_run(fixture.cluster, duration_of_milliseconds(1));
        }
        write_filler(&fixture, 0, 4 * KEYS);
        answer_all(&fixture);
        write_filler(&fixture, 4 * KEYS, round % 20);
        stopped += stop_in_mid_pass(&fixture);
        write_hint(&fixture);
        small_cluster_run(fixture.cluster, duration_of_milliseconds(1));
        answer_all(&fixture);
        end(&fixture);
    }
    assert_true(stopped >= ROUNDS / 10);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_hint_goes_when_its_owner_has_all_of_it_and_not_before),
        cmocka_unit_test(a_pass_that_finds_none_does_not_forget_a_hint_that_came_meanwhile),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
