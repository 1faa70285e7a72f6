/* Hundreds of memberships, between which messages arrive at once. */
#include "engine/base/hash.h"
#include "engine/cluster/membership.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>
#include <stdlib.h>

enum { MEMBERS = 520, TICK_MILLISECONDS = 50, NOBODY = MEMBERS };

struct crowd {
    struct membership *members[MEMBERS];
    struct instant now;
    uint32_t failed;
    uint64_t probes;
};

static struct membership *membership_among(uint32_t count, uint32_t self, uint64_t last_id) {
    uint64_t ids[MEMBERS];
    for (uint32_t i = 0; i < count; i++)
        ids[i] = i + 1 < count ? i + 1 : last_id;
    struct membership *membership = membership_create(&(struct membership_options){
        .member_count = count,
        .member_ids = ids,
        .self = self,
        .gossip_interval = duration_of_milliseconds(500),
        .suspect_after_min = duration_of_seconds(2),
        .dead_after = duration_of_seconds(10),
    });
    membership_start(membership, 1 + hash_mix(self, 1) % 1000000, (struct instant){0});
    return membership;
}

static void carry(struct crowd *crowd, uint32_t from) {
    uint32_t to;
    struct peer_message message;
    while (membership_next_message(crowd->members[from], &to, &message)) {
        if (message.kind == PEER_GOSSIP || message.kind == PEER_GOSSIP_REPLY)
            message.pulses = membership_pulses(crowd->members[from]);
        crowd->probes += message.kind == PEER_PROBE;
        if (to != crowd->failed)
            assert_true(membership_receive(crowd->members[to], from, &message, crowd->now));
    }
    while (membership_next_change(crowd->members[from], &to))
        continue;
}

static void run(struct crowd *crowd, uint32_t seconds) {
    for (uint32_t tick = 0; tick < seconds * 1000 / TICK_MILLISECONDS; tick++) {
        crowd->now = instant_after(crowd->now, duration_of_milliseconds(TICK_MILLISECONDS));
        for (uint32_t i = 0; i < 2 * MEMBERS; i++) {
            if (i % MEMBERS == crowd->failed)
                continue;
            membership_tick(crowd->members[i % MEMBERS], crowd->now);
            carry(crowd, i % MEMBERS);
        }
    }
}

static void hundreds_need_few_probes_and_notice_a_failure_in_time(void **state) {
    (void)state;
    struct crowd *crowd = calloc(1, sizeof *crowd);
    assert_non_null(crowd);
    crowd->failed = NOBODY;
    for (uint32_t i = 0; i < MEMBERS; i++) {
        crowd->members[i] = membership_among(MEMBERS, i, MEMBERS);
        for (uint32_t j = 0; j < MEMBERS; j++)
            membership_answered(crowd->members[i], j, crowd->now);
    }
    run(crowd, 12);
    crowd->probes = 0;
    run(crowd, 2);
    assert_in_range(crowd->probes / 2, 0, MEMBERS * MEMBERS / 25);
    crowd->failed = 7;
    run(crowd, 7); /* the settling time of docs/simulation/oracles.md */
    uint32_t unaware = 0;
    for (uint32_t i = 0; i < MEMBERS; i++) {
        unaware += i != crowd->failed && membership_is_usable(crowd->members[i], crowd->failed);
        membership_destroy(crowd->members[i]);
    }
    assert_in_range(unaware, 0, MEMBERS / 20);
    free(crowd);
}

/* The first member hears the third's record, and then its pulses of a later heartbeat from the
 * second. True when that keeps the third from being suspected. */
static bool keeps_alive(uint64_t last_id, bool of_another_life) {
    struct membership *listener = membership_among(MEMBERS, 0, MEMBERS);
    struct membership *known = membership_among(MEMBERS, 2, MEMBERS);
    struct membership *speaker = membership_among(MEMBERS, 2, last_id);
    struct instant now = membership_deadline(known);
    uint32_t to;
    struct peer_message message;
    if (of_another_life)
        membership_outlive(speaker, membership_incarnation(speaker, 2) + 1);
    membership_tick(known, now);
    do
        assert_true(membership_next_message(known, &to, &message));
    while (message.kind != PEER_GOSSIP);
    assert_true(membership_receive(listener, 1, &message, now));
    for (uint32_t beat = 0; beat < 20; beat++) {
        now = instant_after(now, duration_of_milliseconds(500));
        membership_tick(speaker, now);
        membership_tick(listener, now);
        message.pulses = membership_pulses(speaker);
        assert_true(membership_receive(listener, 1, &message, now));
    }
    bool is_alive = membership_status(listener, 2) == MEMBER_ALIVE;
    membership_destroy(listener);
    membership_destroy(known);
    membership_destroy(speaker);
    return is_alive;
}

static void a_pulse_counts_only_for_the_same_members_and_incarnation(void **state) {
    (void)state;
    assert_true(keeps_alive(MEMBERS, false));
    assert_false(keeps_alive(MEMBERS + 1, false));
    assert_false(keeps_alive(MEMBERS, true));
}

static void a_cluster_whose_records_fit_one_message_sends_no_pulses(void **state) {
    (void)state;
    struct membership *membership = membership_among(256, 0, 256);
    assert_int_equal(membership_pulses(membership).size, 0);
    membership_destroy(membership);
}

/* TIER push */
int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(hundreds_need_few_probes_and_notice_a_failure_in_time),
        cmocka_unit_test(a_pulse_counts_only_for_the_same_members_and_incarnation),
        cmocka_unit_test(a_cluster_whose_records_fit_one_message_sends_no_pulses),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
