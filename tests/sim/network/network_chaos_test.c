#include "tests/sim/support/stage.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

enum { MILLISECOND = 1000 }; /* in microseconds */

/* One thing by chance, done to or by `host`. `links` counts the links asked for so far. */
static void do_something(struct stage *stage, uint32_t host, struct prng *prng, uint64_t *links) {
    struct effects *asks = stage_asks(stage, host);
    uint32_t other = prng_below(prng, 3);
    char address[] = "n0:7001";
    address[1] = (char)('0' + other);
    switch (prng_below(prng, 10)) {
    case 0:
        effects_connect(asks, (struct link_id){2 * (*links)++ + 1},
                        arena_copy(&asks->arena, bytes_of_text(address)));
        break;
    case 1:
        stage_block(stage, host, other, prng_chance(prng, 1, 2));
        break;
    case 2:
        if (prng_chance(prng, 1, 8))
            world_cut_links(stage->world, host, other);
        break;
    case 3:
        if (prng_chance(prng, 1, 4))
            world_crash_host(stage->world, host,
                             prng_chance(prng, 1, 2) ? CRASH_KILL : CRASH_POWER);
        break;
    case 4:
        effects_close(asks, (struct link_id){prng_between(prng, 1, 2 * *links + 1)});
        break;
    default:
        for (uint64_t link = 1; link < 2 * *links + 8; link++)
            effects_send(asks, (struct link_id){link}, bytes_of_text("abcdefgh"));
        break;
    }
}

static void assert_nothing_follows_a_close(const struct actor *actor) {
    for (size_t i = 0; i < actor->heard_count; i++) {
        if (actor->heard[i].kind != EVENT_LINK_CLOSED)
            continue;
        for (size_t j = i + 1; j < actor->heard_count; j++)
            assert_int_not_equal(actor->heard[j].link, actor->heard[i].link);
    }
}

/* The bytes of each link are the sender's run of letters from its start, however they were cut. */
static void assert_links_carry_what_was_sent(const struct actor *actor) {
    static uint32_t position[2048];
    memset(position, 0, sizeof position);
    for (size_t i = 0; i < actor->heard_count; i++) {
        const struct heard *heard = &actor->heard[i];
        if (heard->kind != EVENT_LINK_BYTES)
            continue;
        assert_in_range(heard->link, 1, 2047);
        for (size_t j = 0; j < heard->size && j < STAGE_DATA_MAX; j++)
            assert_int_equal(heard->data[j], 'a' + (position[heard->link] + j) % 8);
        position[heard->link] += (uint32_t)heard->size;
    }
}

static void chaos_never_breaks_the_rules_of_a_link(void **state) {
    (void)state;
    size_t closed = 0, bytes = 0;
    for (uint64_t seed = 1; seed <= 60; seed++) {
        struct world_defaults defaults;
        stage_defaults(&defaults);
        defaults.link.segment_bytes_max = 5;
        defaults.link.loss_per_million = 2000;
        defaults.link.latency =
            (struct distribution){.kind = DISTRIBUTION_EXPONENTIAL, .low = 100000, .mean = 2000000};
        defaults.step_cost =
            (struct distribution){.kind = DISTRIBUTION_UNIFORM, .low = 0, .high = 300000};
        struct stage stage;
        stage_open(&stage, seed, 3, &defaults);
        struct prng prng;
        prng_init(&prng, seed, 1);
        uint64_t links = 0;
        for (uint32_t i = 0; i < 200; i++) {
            uint32_t host = prng_below(&prng, 3);
            if (!world_host_is_up(stage.world, host))
                world_start_host(stage.world, host);
            do_something(&stage, host, &prng, &links);
            if (world_host_is_up(stage.world, host))
                stage_act(&stage, host);
            stage_run(&stage, prng_below(&prng, 60 * MILLISECOND));
        }
        for (uint32_t host = 0; host < 3; host++) {
            assert_nothing_follows_a_close(&stage.actors[host]);
            assert_links_carry_what_was_sent(&stage.actors[host]);
            closed += stage_count(&stage, host, EVENT_LINK_CLOSED);
            bytes += stage_count(&stage, host, EVENT_LINK_BYTES);
        }
        stage_close(&stage);
    }
    assert_true(closed > 200 && bytes > 2000);
}

/* Bytes leave every 5 ms; the last of them must arrive when it does with all of them. */
static uint64_t last_arrival_without(uint32_t left_out) {
    enum { SENDS = 8 };
    struct stage stage;
    struct world_defaults defaults;
    stage_defaults(&defaults);
    defaults.link.latency =
        (struct distribution){.kind = DISTRIBUTION_UNIFORM, .low = 100000, .high = 3000000};
    stage_open(&stage, 7, 2, &defaults);
    (void)stage_connect(&stage, 0, 1);
    for (uint32_t i = 0; i < SENDS; i++) {
        if (i != left_out)
            stage_send(&stage, 0, 1, "a");
        stage_run(&stage, 5 * MILLISECOND);
    }
    uint64_t at = stage_last(&stage, 1, EVENT_LINK_BYTES)->at_microseconds;
    stage_close(&stage);
    return at;
}

static void a_message_that_is_not_sent_changes_the_latency_of_no_other(void **state) {
    (void)state;
    for (uint32_t i = 0; i < 7; i++)
        assert_int_equal(last_arrival_without(i), last_arrival_without(100));
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(chaos_never_breaks_the_rules_of_a_link),
        cmocka_unit_test(a_message_that_is_not_sent_changes_the_latency_of_no_other),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
