/* Quorums and their rounds, without a node. Member i is in place i of the list, and the even ones
 * are in the east, where the quorum is planned. */
#include "engine/node/coordinator/quorum/quorum_round.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

enum { MEMBERS = 8, ALL = 0xff };

static struct member_config members[MEMBERS];
static struct keyspace keyspace;
static struct quorum_round trial;

/* --- planning --------------------------------------------------------------------------------- */

static void configure(struct keyspace_texts texts) {
    struct setting_problem problem = {0};
    keyspace.config = keyspace_config_default();
    texts.dw = texts.dw == NULL ? "0" : texts.dw;
    assert_true(keyspace_config_read(&keyspace.config, &texts, &problem));
    keyspace.before = keyspace.after = keyspace.config;
    for (uint32_t i = 0; i < MEMBERS; i++) {
        const char *centre = i % 2 == 0 || keyspace.config.centres.count == 0 ? "east" : "west";
        members[i] = (struct member_config){.datacentre = bytes_of_text(centre)};
    }
}

/* The owners are the first members: those that `was` or `will` name. */
static bool plan_move(uint16_t was, uint16_t will, bool is_joint, struct wished_quorums wished) {
    static const uint16_t LIST[MEMBERS] = {0, 1, 2, 3, 4, 5, 6, 7};
    struct placement place = {.keyspace = &keyspace,
                              .list = LIST,
                              .list_size = MEMBERS,
                              .n = (uint8_t)quorum_count(was | will),
                              .before = (uint8_t)quorum_count(was),
                              .after = (uint8_t)quorum_count(will),
                              .was = was,
                              .will = will,
                              .replicas = (uint8_t)quorum_count(is_joint ? will : was)};
    return quorum_plan(&trial.quorum, &(struct quorum_site){members, 0, is_joint, NULL}, &place,
                       &wished);
}

static bool plan_wished(struct wished_quorums wished) {
    uint16_t owners = (uint16_t)((1U << keyspace.config.n) - 1);
    return plan_move(owners, owners, false, wished);
}

static void plan(struct keyspace_texts texts) {
    configure(texts);
    assert_true(plan_wished(QUORUMS_OF_KEYSPACE));
}

/* --- running ---------------------------------------------------------------------------------- */

static void ask_all(enum round_kind kind) {
    quorum_round_reset(&trial, kind);
    quorum_round_open(&trial, ALL);
    for (uint32_t i = 0; i < trial.slot_count; i++)
        quorum_round_set(&trial, &trial.slots[i], SLOT_ASKED);
}

static struct round_slot *take(uint32_t member, bool counts) {
    struct round_slot *slot = quorum_round_asked_slot(&trial, member);
    assert_non_null(slot);
    quorum_round_take(&trial, slot, counts);
    quorum_round_check(&trial);
    return slot;
}

/* Null when no usable fallback is left. */
static struct round_slot *ask_stand_in(uint8_t owner, uint32_t usable) {
    struct round_slot *slot = quorum_round_add_stand_in(&trial, owner, usable);
    if (slot != NULL)
        quorum_round_set(&trial, slot, SLOT_ASKED);
    return slot;
}

/* Whether a round is met by these owners. They have a bit for each member. */
static bool is_met_by(enum round_kind kind, uint32_t owners) {
    ask_all(kind);
    for (uint32_t member = 0; member < trial.quorum.n; member++) {
        if (quorum_has(owners, member))
            take(member, true);
    }
    return kind == ROUND_READ    ? quorum_round_read_is_met(&trial, false)
           : kind == ROUND_QUERY ? quorum_round_query_is_met(&trial)
                                 : quorum_round_write_is_met(&trial);
}

/* --- numbers ---------------------------------------------------------------------------------- */

static void a_read_needs_r_answers_a_write_w_and_a_query_either(void **state) {
    (void)state;
    static const char *const NUMBERS[] = {"0", "1", "2", "3", "4", "5"};
    for (uint32_t i = 0; i < 5 * 5; i++) {
        uint32_t r = 1 + i % 5, w = 1 + i / 5;
        plan((struct keyspace_texts){.n = "5", .r = NUMBERS[r], .w = NUMBERS[w]});
        for (uint32_t owners = 0; owners < 32; owners++) {
            uint32_t count = quorum_count(owners);
            assert_int_equal(is_met_by(ROUND_READ, owners), count >= r);
            assert_int_equal(is_met_by(ROUND_WRITE, owners), count >= w);
            assert_int_equal(is_met_by(ROUND_QUERY, owners), count >= r || count >= w);
        }
    }
}

static void a_wish_must_fit_but_a_default_shrinks_to_the_replicas(void **state) {
    (void)state;
    struct wished_quorums wished = QUORUMS_OF_KEYSPACE;
    configure((struct keyspace_texts){.n = "5", .r = "1", .w = "4"});
    assert_true(plan_move(3, 3, false, wished));
    assert_int_equal(trial.quorum.w, 2);
    wished.w = 3;
    assert_false(plan_move(3, 3, false, wished));
    wished.w = QUORUM_EVERY;
    assert_true(plan_wished(wished));
    assert_int_equal(trial.quorum.w, 5);
}

static void a_conditional_write_needs_a_majority_whatever_r_and_w_are(void **state) {
    (void)state;
    struct wished_quorums wished = QUORUMS_OF_KEYSPACE;
    wished.needs_majority = true;
    configure((struct keyspace_texts){.n = "4", .r = "1", .w = "1"});
    assert_true(plan_wished(wished));
    assert_true(trial.quorum.r == 3 && trial.quorum.w == 3);
}

static void a_write_is_hopeless_once_too_few_are_left(void **state) {
    (void)state;
    plan((struct keyspace_texts){.n = "3", .w = "2"});
    ask_all(ROUND_WRITE);
    take(0, true);
    take(1, false);
    assert_true(quorum_round_write_can_be_met(&trial));
    take(2, false);
    assert_false(quorum_round_write_can_be_met(&trial));
    assert_null(quorum_round_asked_slot(&trial, 2));
}

static void dw_counts_disks_and_the_own_one_when_it_has_synced(void **state) {
    (void)state;
    plan((struct keyspace_texts){.n = "3", .w = "1", .dw = "2"});
    ask_all(ROUND_WRITE);
    trial.own_sync = OWN_SYNC_AWAITED;
    take(0, true);
    take(1, true)->write.is_durable = true;
    take(2, true);
    assert_true(!quorum_round_write_is_met(&trial) && quorum_round_write_can_be_met(&trial));
    trial.own_sync = OWN_SYNC_DONE;
    assert_true(quorum_round_write_is_met(&trial));
    trial.own_sync = OWN_SYNC_NONE;
    assert_false(quorum_round_write_can_be_met(&trial));
}

static void a_member_that_only_coordinates_counts_for_nothing(void **state) {
    (void)state;
    configure((struct keyspace_texts){.n = "3", .w = "2"});
    members[1].only_coordinates = true;
    assert_true(plan_wished(QUORUMS_OF_KEYSPACE));
    assert_false(is_met_by(ROUND_WRITE, 3));
    assert_true(is_met_by(ROUND_WRITE, 5));
}

/* --- fallbacks -------------------------------------------------------------------------------- */

static void a_stand_in_counts_for_w_but_not_for_pw(void **state) {
    (void)state;
    for (int has_pw = 0; has_pw < 2; has_pw++) {
        plan((struct keyspace_texts){.n = "3", .w = "2", .pw = has_pw ? "2" : "0"});
        assert_false(is_met_by(ROUND_WRITE, 1));
        take(ask_stand_in(1, ALL)->member, true);
        assert_int_equal(quorum_round_write_is_met(&trial), !has_pw);
        assert_true(quorum_round_rests_on_stand_in(&trial));
        assert_true(quorum_round_covers(&trial, 1) && !quorum_round_covers(&trial, 2));
    }
}

static void an_owner_and_its_stand_ins_count_once_for_w_and_dw(void **state) {
    (void)state;
    for (int is_dw = 0; is_dw < 2; is_dw++) {
        plan((struct keyspace_texts){.n = "3", .w = is_dw ? "1" : "2", .dw = is_dw ? "2" : "0"});
        ask_all(ROUND_WRITE);
        take(ask_stand_in(1, ALL)->member, true)->write.is_durable = true;
        take(ask_stand_in(1, ALL)->member, true)->write.is_durable = true;
        assert_false(quorum_round_write_is_met(&trial));
        take(1, true)->write.is_durable = true;
        assert_false(quorum_round_write_is_met(&trial));
        take(ask_stand_in(2, ALL)->member, true)->write.is_durable = true;
        assert_true(quorum_round_write_is_met(&trial));
    }
}

static void a_stand_in_whose_owner_has_answered_serves_another_of_its_data_centre(void **state) {
    (void)state;
    plan((struct keyspace_texts){.n = "{east: 2, west: 2}", .w = "4"});
    ask_all(ROUND_WRITE);
    struct round_slot *slot = take(ask_stand_in(2, ALL)->member, true);
    assert_null(quorum_round_reassign_stand_in(&trial, ALL, ALL));
    take(trial.slots[2].member, true);
    assert_null(quorum_round_reassign_stand_in(&trial, ALL, ALL & ~(1U << slot->member)));
    assert_null(quorum_round_reassign_stand_in(&trial, ALL & ~(1U << 3), ALL));
    assert_ptr_equal(quorum_round_reassign_stand_in(&trial, ALL, ALL), slot);
    assert_int_equal(slot->stands_for, 3);
}

static void a_stand_in_counts_for_a_read_only_where_it_may(void **state) {
    (void)state;
    plan((struct keyspace_texts){.n = "3", .r = "2"});
    assert_false(is_met_by(ROUND_READ, 1));
    take(ask_stand_in(2, ALL)->member, true);
    assert_true(!quorum_round_read_is_met(&trial, false) && quorum_round_read_is_met(&trial, true));
}

static void each_fallback_stands_in_once_and_in_its_own_data_centre(void **state) {
    (void)state;
    plan((struct keyspace_texts){.n = "{east: 2, west: 2}"});
    ask_all(ROUND_WRITE);
    const uint8_t east = 0, west = 3;
    assert_int_equal(ask_stand_in(west, ALL)->member, 5);
    assert_int_equal(ask_stand_in(east, ALL)->member, 4);
    assert_int_equal(ask_stand_in(west, ALL)->member, 7);
    assert_null(ask_stand_in(west, ALL));
    quorum_round_check(&trial);
}

/* The first is asked before anything is written, so a wrong yes leaves a write in doubt. */
static void what_can_be_written_is_met_once_all_have_answered(void **state) {
    (void)state;
    static const struct keyspace_texts KEYSPACES[] = {
        {.n = "3", .w = "3", .pw = "1"},
        {.n = "{east: 2, west: 2}", .w = "each"},
        {.n = "{east: 2, west: 2}", .w = "local", .dw = "3"},
        {.n = "{east: 2, west: 2}", .w = "3"},
        {.n = "{east: 2, west: 2}", .w = "local", .dw = "w"},
    };
    for (uint32_t i = 0; i < 5 * (ALL + 1); i++) {
        uint32_t usable = i & ALL;
        plan(KEYSPACES[i / (ALL + 1)]);
        uint32_t owners = quorum_owners(&trial.quorum);
        quorum_round_reset(&trial, ROUND_WRITE);
        quorum_round_open(&trial, usable);
        for (uint8_t owner = 0; owner < trial.quorum.n; owner++) {
            if (!quorum_has(usable, owner))
                (void)ask_stand_in(owner, usable);
        }
        for (uint32_t slot = 0; slot < trial.slot_count; slot++) {
            if (trial.slots[slot].state == SLOT_ASKED)
                take(trial.slots[slot].member, true)->write.is_durable = true;
        }
        assert_int_equal(quorum_can_write(&trial.quorum, usable & owners, usable & ~owners, NULL),
                         quorum_round_write_is_met(&trial));
    }
}

/* --- data centres and moves ------------------------------------------------------------------- */

static void local_waits_for_this_data_centre_and_each_for_all(void **state) {
    (void)state;
    enum { EAST = 0x15, WEST = 0x0a };
    plan((struct keyspace_texts){.n = "{east: 3, west: 2}", .r = "local", .w = "each"});
    for (uint32_t owners = 0; owners < 32; owners++) {
        bool has_east = quorum_count(owners & EAST) >= 2;
        assert_int_equal(is_met_by(ROUND_READ, owners), has_east);
        assert_int_equal(is_met_by(ROUND_WRITE, owners), has_east && (owners & WEST) == WEST);
    }
    uint32_t lacking = 0;
    assert_false(quorum_can_write(&trial.quorum, 0x0f, 0, &lacking));
    assert_true(bytes_equal(members[lacking].datacentre, bytes_of_text("west")));
}

/* Every owner has answered, and these have synced. The first one is this node. */
static bool is_met_with_synced(uint32_t synced) {
    ask_all(ROUND_WRITE);
    trial.own_sync = (synced & 1) != 0 ? OWN_SYNC_DONE : OWN_SYNC_AWAITED;
    for (uint32_t member = 0; member < trial.quorum.n; member++)
        take(member, true)->write.is_durable = member != 0 && quorum_has(synced, member);
    return quorum_round_write_is_met(&trial);
}

static void with_dw_w_only_synced_copies_count_wherever_w_wants_them(void **state) {
    (void)state;
    enum { EAST = 0x15, WEST = 0x0a, WAS = 0x07, WILL = 0x1c };
    for (uint32_t synced = 0; synced < 32; synced++) {
        bool has_east = quorum_count(synced & EAST) >= 2;
        plan((struct keyspace_texts){.n = "{east: 3, west: 2}", .w = "local", .dw = "w"});
        assert_int_equal(is_met_with_synced(synced), has_east);
        plan((struct keyspace_texts){.n = "{east: 3, west: 2}", .w = "each", .dw = "w"});
        assert_int_equal(is_met_with_synced(synced), has_east && (synced & WEST) == WEST);
        struct wished_quorums wished = QUORUMS_OF_KEYSPACE;
        for (wished.w = 1; wished.w <= 5; wished.w++) {
            assert_true(plan_wished(wished));
            assert_int_equal(is_met_with_synced(synced), quorum_count(synced) >= wished.w);
        }
        configure((struct keyspace_texts){.n = "3", .dw = "w"});
        assert_true(plan_move(WAS, WILL, false, QUORUMS_OF_KEYSPACE));
        assert_int_equal(is_met_with_synced(synced),
                         quorum_count(synced & WAS) >= 2 && quorum_count(synced & WILL) >= 2);
    }
}

static void in_a_move_a_write_needs_w_of_the_former_owners_and_of_the_next(void **state) {
    (void)state;
    enum { WAS = 0x07, WILL = 0x1c };
    configure((struct keyspace_texts){.n = "3", .w = "2"});
    for (uint32_t owners = 0; owners < 2 * 32; owners++) {
        bool is_joint = owners >= 32;
        assert_true(plan_move(WAS, WILL, is_joint, QUORUMS_OF_KEYSPACE));
        assert_int_equal(trial.quorum.readers, is_joint ? WILL : WAS);
        assert_int_equal(is_met_by(ROUND_WRITE, owners),
                         quorum_count(owners & WAS) >= 2 && quorum_count(owners & WILL) >= 2);
    }
}

static void an_owner_that_has_the_write_counts_after_a_move_but_a_hint_does_not(void **state) {
    (void)state;
    plan((struct keyspace_texts){.n = "3", .w = "3"});
    assert_false(is_met_by(ROUND_WRITE, 2));
    take(ask_stand_in(0, ALL)->member, true);
    struct quorum_round before = trial;
    assert_true(plan_move(0x7, 0xe, false, QUORUMS_OF_KEYSPACE));
    quorum_round_open(&trial, ALL);
    quorum_round_keep_answers(&trial, &before);
    assert_int_equal(quorum_round_slots(&trial, SLOT_ANSWERED), 2);
    assert_true(trial.slots[2].write.was_asked_again && !trial.slots[3].write.was_asked_again);
}

/* --- forwarding ------------------------------------------------------------------------------- */

static void a_forwarded_write_tries_each_owner_once_in_any_order(void **state) {
    (void)state;
    plan((struct keyspace_texts){.n = "3", .r = "2", .w = "2"});
    quorum_round_reset(&trial, ROUND_FORWARD);
    assert_int_equal(quorum_round_add_owner(&trial, 6)->member, 1);
    assert_int_equal(quorum_round_untried(&trial), 5);
    assert_int_equal(quorum_round_add_owner(&trial, 4)->member, 2);
    assert_int_equal(quorum_round_add_owner(&trial, 1)->member, 0);
    assert_int_equal(quorum_round_untried(&trial), 0);
    /* A move gives the place of a tried owner to another member. */
    trial.quorum.list[1] = 5;
    assert_int_equal(quorum_round_untried(&trial), 2);
}

/* --- repair ----------------------------------------------------------------------------------- */

static void a_repair_is_met_when_w_hold_the_latest_merge(void **state) {
    (void)state;
    plan((struct keyspace_texts){.n = "3", .r = "2", .w = "2", .strict = "true"});
    assert_true(quorum_repairs_first(&trial.quorum));
    ask_all(ROUND_READ);
    trial.revision = 2;
    struct round_slot *stale = take(0, true);
    stale->read.revision = 1;
    take(1, true)->read.revision = 2;
    assert_true(quorum_round_is_stale(&trial, stale) && !quorum_round_repair_is_met(&trial));
    stale->read.repair_revision = 2;
    stale->read.repairs_under_way = 1;
    assert_true(!quorum_round_is_stale(&trial, stale) && !quorum_round_repair_is_met(&trial));
    stale->read.repairs_under_way = 0;
    assert_true(quorum_round_repair_is_met(&trial));
    take(2, true)->read.revision = ++trial.revision;
    assert_true(quorum_round_is_stale(&trial, stale) && !quorum_round_repair_is_met(&trial));
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_read_needs_r_answers_a_write_w_and_a_query_either),
        cmocka_unit_test(a_wish_must_fit_but_a_default_shrinks_to_the_replicas),
        cmocka_unit_test(a_conditional_write_needs_a_majority_whatever_r_and_w_are),
        cmocka_unit_test(a_write_is_hopeless_once_too_few_are_left),
        cmocka_unit_test(dw_counts_disks_and_the_own_one_when_it_has_synced),
        cmocka_unit_test(a_member_that_only_coordinates_counts_for_nothing),
        cmocka_unit_test(a_stand_in_counts_for_w_but_not_for_pw),
        cmocka_unit_test(an_owner_and_its_stand_ins_count_once_for_w_and_dw),
        cmocka_unit_test(a_stand_in_whose_owner_has_answered_serves_another_of_its_data_centre),
        cmocka_unit_test(a_stand_in_counts_for_a_read_only_where_it_may),
        cmocka_unit_test(each_fallback_stands_in_once_and_in_its_own_data_centre),
        cmocka_unit_test(what_can_be_written_is_met_once_all_have_answered),
        cmocka_unit_test(local_waits_for_this_data_centre_and_each_for_all),
        cmocka_unit_test(with_dw_w_only_synced_copies_count_wherever_w_wants_them),
        cmocka_unit_test(in_a_move_a_write_needs_w_of_the_former_owners_and_of_the_next),
        cmocka_unit_test(an_owner_that_has_the_write_counts_after_a_move_but_a_hint_does_not),
        cmocka_unit_test(a_forwarded_write_tries_each_owner_once_in_any_order),
        cmocka_unit_test(a_repair_is_met_when_w_hold_the_latest_merge),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
