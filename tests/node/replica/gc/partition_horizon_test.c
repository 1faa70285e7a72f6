/* A member that is away holds up only the partitions that it replicates or keeps hints of,
 * and its return harms no write. */
#include "engine/node/replica/replica.h"
#include "tests/node/support/whole/repair_cluster.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

#include <cmocka.h>

enum { NODES = 5, HOUR_MILLISECONDS = 3600 * 1000 };

/* The two replicas of the key "k", and its first fallback. */
struct stage {
    struct small_cluster *cluster;
    uint32_t first, second, keeper;
};

static void pass_time(const struct stage *stage, uint32_t seconds) {
    small_cluster_run(stage->cluster, duration_of_seconds(seconds));
}

static struct stage begin(void) {
    struct small_cluster_options options = {.nodes = NODES,
                                            .n = 2,
                                            .r = 1,
                                            .w = 2,
                                            .sloppy = true,
                                            .configure = repair_cluster_repairs_often};
    struct stage stage = {.cluster = small_cluster_create(&options)};
    small_cluster_start_all(stage.cluster);
    stage.first = small_cluster_owner(stage.cluster, "k", 0);
    stage.second = small_cluster_owner(stage.cluster, "k", 1);
    stage.keeper = small_cluster_owner(stage.cluster, "k", 2);
    pass_time(&stage, 5);
    return stage;
}

static void set(const struct stage *stage, const char *value) {
    assert_string_equal(small_cluster_ask(stage->cluster, stage->first, "SET", "k", value, NULL),
                        "+OK");
}

static void delete_key(const struct stage *stage) {
    assert_string_equal(small_cluster_ask(stage->cluster, stage->first, "DEL", "k", NULL), ":1");
}

static bool stores_nothing(const struct stage *stage) {
    const char *first = small_cluster_ask(stage->cluster, stage->first, "DLOCAL", "k", NULL);
    const char *second = small_cluster_ask(stage->cluster, stage->second, "DLOCAL", "k", NULL);
    return strcmp(first, "[]") == 0 && strcmp(second, "[]") == 0;
}

static void assert_info_has(const struct stage *stage, const char *text) {
    const char *info = small_cluster_ask(stage->cluster, stage->first, "INFO", "replication", NULL);
    if (strstr(info, text) == NULL)
        fail_msg("\"%s\" is not in %s", text, info);
}

static void cut_off_second(const struct stage *stage, bool is_cut) {
    (is_cut ? small_cluster_cut : small_cluster_join)(stage->cluster, stage->first, stage->second);
    (is_cut ? small_cluster_cut : small_cluster_join)(stage->cluster, stage->keeper, stage->second);
}

/* Of k, for the second replica. */
static void give_hint(const struct stage *stage) {
    cut_off_second(stage, true);
    pass_time(stage, 2);
    set(stage, "old");
    pass_time(stage, 2);
    assert_int_equal(small_cluster_audit(stage->cluster, stage->keeper).hints, 1);
}

static void leave_with_hint(const struct stage *stage) {
    give_hint(stage);
    small_cluster_crash(stage->cluster, stage->keeper, KEEP_WRITTEN);
    cut_off_second(stage, false);
    pass_time(stage, 5);
}

static struct stage collect_without_the_keeper(void) {
    struct stage stage = begin();
    set(&stage, "old");
    pass_time(&stage, 5);
    small_cluster_crash(stage.cluster, stage.keeper, KEEP_WRITTEN);
    delete_key(&stage);
    pass_time(&stage, 90);
    assert_true(stores_nothing(&stage));
    return stage;
}

static void damage(const struct stage *stage, uint32_t replica) {
    struct node *node = small_cluster_node(stage->cluster, replica);
    replica_note_loss(node, LOSS_DAMAGED_TREES, partition_of_key(node, bytes_of_text("k")));
}

static void restart(const struct stage *stage, uint32_t node, enum crash_mode mode) {
    small_cluster_crash(stage->cluster, node, mode);
    small_cluster_start(stage->cluster, node);
}

static void assert_hint_goes_without_effect(const struct stage *stage) {
    pass_time(stage, 30);
    assert_int_equal(repair_cluster_pending_hints(stage->cluster, NODES), 0);
    assert_true(stores_nothing(stage));
    small_cluster_destroy(stage->cluster);
}

static void assert_waits_for_keeper(const struct stage *stage, uint32_t asked) {
    char why[64];
    (void)snprintf(why, sizeof why, "horizon_waits_for:n%u is away", stage->keeper);
    assert_non_null(
        strstr(small_cluster_ask(stage->cluster, asked, "INFO", "replication", NULL), why));
    assert_false(stores_nothing(stage));
}

/* Nothing but the tombstone rejects the hint once both replicas have forgotten what they knew. */
static void a_partition_waits_for_a_member_that_keeps_its_hints(void **state) {
    (void)state;
    struct stage stage = begin();
    leave_with_hint(&stage);
    delete_key(&stage);
    pass_time(&stage, 90);
    assert_waits_for_keeper(&stage, stage.first);
    assert_waits_for_keeper(&stage, stage.second);
    damage(&stage, stage.first);
    damage(&stage, stage.second);
    pass_time(&stage, 10);
    small_cluster_start(stage.cluster, stage.keeper);
    assert_hint_goes_without_effect(&stage);
}

static void it_does_not_wait_for_one_that_has_delivered_them(void **state) {
    (void)state;
    struct stage stage = begin();
    give_hint(&stage);
    cut_off_second(&stage, false);
    pass_time(&stage, 20);
    small_cluster_crash(stage.cluster, stage.keeper, LOSE_UNSYNCED);
    delete_key(&stage);
    pass_time(&stage, 90);
    assert_true(stores_nothing(&stage));
    small_cluster_destroy(stage.cluster);
}

static void a_hint_is_not_delivered_until_its_removal_is_synced(void **state) {
    (void)state;
    struct stage stage = begin();
    give_hint(&stage);
    small_cluster_hold_syncs(stage.cluster, stage.keeper, true);
    cut_off_second(&stage, false);
    pass_time(&stage, 20);
    assert_int_equal(repair_cluster_pending_hints(stage.cluster, NODES), 0);
    small_cluster_crash(stage.cluster, stage.keeper, LOSE_UNSYNCED);
    delete_key(&stage);
    pass_time(&stage, 90);
    assert_waits_for_keeper(&stage, stage.first);
    small_cluster_destroy(stage.cluster);
}

static void a_partition_waits_while_a_hint_may_be_the_last_copy(void **state) {
    (void)state;
    struct stage stage = begin();
    cut_off_second(&stage, true);
    pass_time(&stage, 2);
    set(&stage, "last");
    small_cluster_crash(stage.cluster, stage.keeper, KEEP_WRITTEN);
    restart(&stage, stage.first, LOSE_DISK);
    cut_off_second(&stage, false);
    pass_time(&stage, 10);
    for (char key[] = "a"; key[0] < 'k'; key[0]++)
        (void)small_cluster_ask(stage.cluster, stage.second, "DEL", key, NULL);
    pass_time(&stage, 90);
    assert_info_has(&stage, " is away");
    small_cluster_start(stage.cluster, stage.keeper);
    pass_time(&stage, 10);
    assert_string_equal(small_cluster_ask(stage.cluster, stage.first, "GET", "k", NULL), "last");
    small_cluster_destroy(stage.cluster);
}

static void info_names_the_member_and_the_replica_that_a_partition_waits_for(void **state) {
    (void)state;
    struct stage stage = begin();
    char why[128];
    leave_with_hint(&stage);
    restart(&stage, stage.second, KEEP_WRITTEN);
    pass_time(&stage, 5);
    delete_key(&stage);
    pass_time(&stage, 90);
    assert_false(stores_nothing(&stage));
    (void)snprintf(why, sizeof why,
                   "horizon_waits_for:n%u is away, and may keep hints from before the last start, "
                   "damage or move of n%u",
                   stage.keeper, stage.second);
    assert_info_has(&stage, why);
    small_cluster_start(stage.cluster, stage.keeper);
    assert_hint_goes_without_effect(&stage);
}

/* The write would get a timestamp that the other replica takes for deleted. */
static void an_emptied_replica_does_not_mint_by_the_floor_of_one_that_was_away(void **state) {
    (void)state;
    struct stage stage = collect_without_the_keeper();
    small_cluster_crash(stage.cluster, stage.first, LOSE_DISK);
    for (uint32_t other = 0; other < NODES; other++) {
        if (other == stage.first || other == stage.keeper)
            continue;
        small_cluster_cut(stage.cluster, stage.first, other);
        small_cluster_cut(stage.cluster, stage.keeper, other);
    }
    small_cluster_set_clock(stage.cluster, stage.first, -HOUR_MILLISECONDS);
    small_cluster_set_clock(stage.cluster, stage.keeper, -HOUR_MILLISECONDS);
    small_cluster_start(stage.cluster, stage.first);
    small_cluster_start(stage.cluster, stage.keeper);
    pass_time(&stage, 10);
    assert_true(begins_with(small_cluster_ask(stage.cluster, stage.first, "SET", "k", "new", NULL),
                            "-UNAVAILABLE"));
    small_cluster_join(stage.cluster, stage.first, stage.second);
    pass_time(&stage, 10);
    set(&stage, "new");
    assert_string_equal(small_cluster_ask(stage.cluster, stage.second, "GET", "k", NULL), "new");
    small_cluster_destroy(stage.cluster);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_partition_waits_for_a_member_that_keeps_its_hints),
        cmocka_unit_test(it_does_not_wait_for_one_that_has_delivered_them),
        cmocka_unit_test(a_hint_is_not_delivered_until_its_removal_is_synced),
        cmocka_unit_test(a_partition_waits_while_a_hint_may_be_the_last_copy),
        cmocka_unit_test(info_names_the_member_and_the_replica_that_a_partition_waits_for),
        cmocka_unit_test(an_emptied_replica_does_not_mint_by_the_floor_of_one_that_was_away),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
