#include "engine/node/client/session/reply_queue.h"

#include "engine/base/prng.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

enum { KEYS = 60, NONE = -1 };

static struct footprint draw_footprint(struct prng *prng) {
    struct footprint footprint = {.writes = prng_chance(prng, 1, 2),
                                  .every_key = prng_chance(prng, 1, 200)};
    footprint.count = footprint.every_key ? 0 : prng_below(prng, 3);
    for (uint32_t i = 0; i < footprint.count; i++)
        footprint.hashes[i] = prng_below(prng, KEYS);
    return footprint;
}

static uint64_t keys_of(const struct footprint *footprint) {
    uint64_t keys = footprint->every_key ? UINT64_MAX : 0;
    for (uint32_t i = 0; i < footprint->count; i++)
        keys |= 1ULL << footprint->hashes[i];
    return keys;
}

static int64_t newest_conflict(const struct reply_queue *queue, const struct footprint *footprint) {
    int64_t newest = NONE;
    for (uint64_t i = queue->head; i < queue->tail; i++) {
        const struct reply_slot *slot = reply_queue_slot(queue, i);
        if (!slot->is_done && (footprint->writes || slot->footprint.writes) &&
            (keys_of(footprint) & keys_of(&slot->footprint)) != 0)
            newest = (int64_t)i;
    }
    return newest;
}

static void end_one(struct reply_queue *queue, struct prng *prng) {
    struct reply_slot *slot =
        reply_queue_slot(queue, queue->head + prng_below(prng, reply_queue_count(queue)));
    if (!slot->is_done)
        reply_queue_done(queue, slot);
    while ((slot = reply_queue_head(queue)) != NULL && slot->is_done)
        reply_queue_pop(queue);
}

static void the_filter_hides_no_conflict_while_the_queue_grows_and_rests(void **state) {
    (void)state;
    struct prng prng;
    prng_init(&prng, 1, 1);
    struct reply_queue queue = {0};
    reply_queue_init(&queue, 40);
    for (uint32_t round = 0; round < 100000; round++) {
        struct footprint footprint = draw_footprint(&prng);
        uint64_t sequence;
        bool conflicts = reply_queue_find_conflict(&queue, &footprint, &sequence);
        assert_int_equal(conflicts ? (int64_t)sequence : NONE, newest_conflict(&queue, &footprint));
        if (!reply_queue_is_full(&queue) && round / 200 % 2 == 0 && prng_chance(&prng, 1, 2))
            (void)reply_queue_open(&queue, NULL, &footprint, &sequence);
        else if (reply_queue_count(&queue) > 0)
            end_one(&queue, &prng);
        else
            reply_queue_rest(&queue);
    }
    reply_queue_deinit(&queue);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_filter_hides_no_conflict_while_the_queue_grows_and_rests),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
