#include "engine/cluster/move_quorum.h"
#include "tests/cluster/support/sample_map.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <string.h>

#include <cmocka.h>

static struct map_change keyspace(const char *prefix, uint8_t n, uint8_t r, uint8_t w) {
    return (struct map_change){.kind = MAP_KEYSPACE,
                               .keyspace = {.name = bytes_of_text(*prefix == 0 ? "all" : prefix),
                                            .prefix = bytes_of_text(prefix),
                                            .n = n,
                                            .r = r,
                                            .w = w,
                                            .sloppy = true}};
}

static struct cluster_map *staged(struct cluster_map *map, struct map_change change) {
    return sample_stage(map, &change);
}

static struct cluster_map *changed(struct cluster_map *map, struct map_change change) {
    return sample_commit(staged(map, change));
}

static const struct keyspace_config *now(const struct cluster_map *map, const char *key) {
    const struct map_contents *contents = cluster_map_contents(map);
    return map_keyspace_of(contents->keyspaces, contents->keyspace_count, bytes_of_text(key));
}

static const struct keyspace_config *later(const struct cluster_map *map, const char *key) {
    uint32_t count;
    const struct keyspace_config *keyspaces =
        map_target_keyspaces(cluster_map_contents(map), &count);
    return map_keyspace_of(keyspaces, count, bytes_of_text(key));
}

static void
other_promises_come_only_when_all_partitions_have_gone_through_the_phases(void **state) {
    (void)state;
    struct cluster_map *map = changed(sample_map(5), keyspace("", 3, 1, 3));
    assert_int_equal(sample_moving(map), SAMPLE_PARTITIONS);
    assert_int_equal(now(map, "k")->w, 2);
    assert_int_equal(later(map, "k")->w, 3);
    map = sample_finish(map);
    assert_int_equal(now(map, "k")->w, 3);
    assert_int_equal(cluster_map_contents(map)->next_keyspace_count, 0);
    cluster_map_destroy(map);
}

static void partitions_cannot_move_one_by_one_while_promises_change(void **state) {
    (void)state;
    struct cluster_map *map = changed(sample_map(5), keyspace("", 4, 2, 3));
    struct buffer problem = {0};
    const uint16_t first = 0;
    assert_null(cluster_map_finish(map, &first, 1, &problem));
    buffer_deinit(&problem);
    cluster_map_destroy(map);
}

static void a_name_changes_at_once(void **state) {
    (void)state;
    struct cluster_map *map = changed(sample_map(5), keyspace("", 3, 2, 2));
    assert_int_equal(sample_moving(map), 0);
    assert_true(bytes_equal(now(map, "k")->name, bytes_of_text("all")));
    cluster_map_destroy(map);
}

static void a_change_goes_back_while_it_is_under_way(void **state) {
    (void)state;
    struct cluster_map *map = changed(sample_map(5), keyspace("", 5, 3, 3));
    map = changed(map, keyspace("", 3, 2, 2));
    assert_int_equal(cluster_map_contents(map)->next_keyspace_count, 0);
    assert_int_equal(now(map, "k")->n, 3);
    assert_int_equal(map_partition_target(cluster_map_contents(map)->partitions)->count, 3);
    cluster_map_destroy(map);
}

static void a_second_change_of_promises_begins_the_phases_anew(void **state) {
    (void)state;
    struct cluster_map *map = changed(sample_map(5), keyspace("", 3, 1, 3));
    map = changed(map, keyspace("", 3, 3, 1));
    const struct map_contents *contents = cluster_map_contents(map);
    for (uint32_t i = 0; i < contents->partition_count; i++)
        assert_int_equal(contents->partitions[i].since, contents->version);
    cluster_map_destroy(map);
}

static void keys_are_filed_anew_only_when_a_class_is_torn(void **state) {
    (void)state;
    struct cluster_map *map = changed(sample_map(5), keyspace("", 4, 2, 3));
    assert_int_equal(cluster_map_contents(map)->filed, 0);
    assert_int_equal(later(map, "k")->key_class, now(map, "k")->key_class);
    map = changed(sample_finish(map), keyspace("log:", 2, 1, 2));
    assert_int_equal(cluster_map_contents(map)->filed, cluster_map_contents(map)->version);
    assert_int_not_equal(later(map, "log:7")->key_class, later(map, "k")->key_class);
    cluster_map_destroy(map);
}

static void a_new_keyspace_with_the_same_promises_moves_nothing(void **state) {
    (void)state;
    struct cluster_map *map = changed(sample_map(5), keyspace("log:", 3, 2, 2));
    assert_int_equal(sample_moving(map), 0);
    assert_int_equal(now(map, "log:7")->key_class, now(map, "k")->key_class);
    cluster_map_destroy(map);
}

static void a_key_finds_its_keyspace_in_whatever_order_they_were_made(void **state) {
    (void)state;
    static const char *const PREFIXES[] = {"log:", "cart:", "cart:old:", "", "a"};
    enum { COUNT = sizeof PREFIXES / sizeof PREFIXES[0] };
    struct map_member member = sample_member(0);
    struct keyspace_config keyspaces[COUNT];
    for (uint32_t i = 0; i < COUNT; i++)
        keyspaces[i] = keyspace(PREFIXES[i], 1, 1, 1).keyspace;
    struct map_contents founding = {.protocol = 3,
                                    .members = &member,
                                    .member_count = 1,
                                    .keyspaces = keyspaces,
                                    .keyspace_count = COUNT,
                                    .partition_count = SAMPLE_PARTITIONS};
    struct buffer problem = {0};
    struct cluster_map *founded =
        sample_step(NULL, cluster_map_found(&founding, &problem), &problem);
    struct cluster_map *grown = sample_map(3);
    for (uint32_t i = 0; i < COUNT; i++) {
        if (PREFIXES[i][0] != 0)
            grown = changed(grown, keyspace(PREFIXES[i], 3, 2, 2));
    }
    for (uint32_t i = 0; i < COUNT; i++) {
        assert_true(bytes_equal(now(founded, PREFIXES[i])->prefix, bytes_of_text(PREFIXES[i])));
        assert_true(bytes_equal(now(grown, PREFIXES[i])->prefix, bytes_of_text(PREFIXES[i])));
    }
    cluster_map_destroy(founded);
    cluster_map_destroy(grown);
}

/* Keys are filed by how many copies they have, and are to have after a change: in 8 ways. */
static void more_kinds_of_keys_than_can_be_filed_are_refused(void **state) {
    (void)state;
    static const char *const PREFIXES[] = {"1", "2", "4", "5", "6", "7", "8"};
    struct cluster_map *map = sample_map(9);
    for (uint32_t i = 0; i < sizeof PREFIXES / sizeof PREFIXES[0]; i++)
        map =
            sample_finish(changed(map, keyspace(PREFIXES[i], (uint8_t)(*PREFIXES[i] - '0'), 1, 1)));
    struct buffer problem = {0};
    const struct map_change one_more = keyspace("9", 5, 1, 1);
    assert_null(cluster_map_stage(map, &one_more, &problem));
    buffer_put_u8(&problem, 0);
    assert_non_null(strstr((const char *)problem.data, "too many different n"));
    buffer_deinit(&problem);
    /* Without a move there is no other way. */
    map = changed(map, keyspace("9", 3, 2, 2));
    cluster_map_destroy(map);
}

static void other_promises_wait_while_all_partitions_wait_for_a_newcomer(void **state) {
    (void)state;
    struct cluster_map *map = changed(sample_map(3), keyspace("", 4, 2, 3));
    struct map_change add = {.kind = MAP_ADD, .member = sample_member(3)};
    add.member.life = 0;
    map = changed(map, add);
    assert_int_equal(now(map, "k")->n, 3);
    map = sample_finish(sample_renew(map, 3, 1));
    assert_int_equal(now(map, "k")->n, 4);
    cluster_map_destroy(map);
}

static const char *const PREFIXES[] = {"", "a", "ab"};
enum { PREFIX_COUNT = 3, SCOPES = 2 * PREFIX_COUNT, MODE_CHANGES = 2 * SCOPES };

/* Each prefix, in all databases or in the first, with consensus or without. */
static struct map_change mode_change(uint32_t number) {
    static const char *const NAMES[SCOPES] = {"all", "a", "ab", "all0", "a0", "ab0"};
    struct map_change change = keyspace(PREFIXES[number % PREFIX_COUNT], 3, 2, 2);
    change.keyspace.name = bytes_of_text(NAMES[number % SCOPES]);
    change.keyspace.database =
        number % SCOPES < PREFIX_COUNT ? SCOPE_ALL_DATABASES : SCOPE_DATABASE_0;
    change.keyspace.dw = 2;
    change.keyspace.sloppy = false;
    change.keyspace.strict = true;
    change.keyspace.linearizable = number < SCOPES;
    return change;
}

static bool any_key_changes_mode(const struct map_contents *before,
                                 const struct map_contents *after) {
    uint32_t count;
    const struct keyspace_config *next = map_target_keyspaces(after, &count);
    bool changes = false;
    for (uint32_t i = 0; i < SCOPES; i++) {
        struct key_scope key = {bytes_of_text(PREFIXES[i % PREFIX_COUNT]),
                                SCOPE_DATABASE_0 + i / PREFIX_COUNT};
        changes |= map_keyspace_at(before->keyspaces, before->keyspace_count, key)->linearizable !=
                   map_keyspace_at(next, count, key)->linearizable;
    }
    return changes;
}

static void a_move_changes_the_mode_whenever_a_key_gets_a_keyspace_of_the_other(void **state) {
    (void)state;
    struct cluster_map *first = sample_map(3);
    struct buffer problem = {0};
    for (uint32_t trial = 0; trial < MODE_CHANGES * MODE_CHANGES * MODE_CHANGES; trial++) {
        struct cluster_map *map = cluster_map_upgrade(first, PROTOCOL_INTEGRITY, NULL, 0, &problem);
        for (uint32_t step = 0, rest = trial; step < 3; step++, rest /= MODE_CHANGES) {
            map = staged(map, mode_change(rest % MODE_CHANGES));
            struct cluster_map *next = cluster_map_commit(map, &problem);
            assert_int_equal(
                map_changes_mode(cluster_map_contents(next)),
                any_key_changes_mode(cluster_map_contents(map), cluster_map_contents(next)));
            cluster_map_destroy(map);
            map = sample_moving(next) > 0 ? sample_finish(next) : next;
        }
        cluster_map_destroy(map);
    }
    cluster_map_destroy(first);
}

static struct cluster_map *at_version(struct cluster_map *map, uint32_t protocol) {
    struct map_contents contents = *cluster_map_contents(map);
    contents.protocol = protocol;
    struct cluster_map *made = cluster_map_make(&contents, &(struct buffer){0});
    cluster_map_destroy(map);
    return made;
}

static void an_old_version_ends_a_change_of_mode_but_begins_none(void **state) {
    (void)state;
    struct cluster_map *map =
        changed(at_version(sample_map(5), PROTOCOL_INTEGRITY), mode_change(0));
    map = sample_finish(changed(at_version(map, PROTOCOL_INTEGRITY - 1), mode_change(1)));
    assert_true(now(map, "k")->linearizable);
    struct buffer problem = {0};
    struct map_change off = mode_change(SCOPES);
    assert_null(cluster_map_stage(map, &off, &problem));
    buffer_put_u8(&problem, 0);
    assert_non_null(strstr((const char *)problem.data, "dunlin cluster upgrade"));
    buffer_deinit(&problem);
    cluster_map_destroy(map);
}

static struct cluster_map *told(struct cluster_map *map, const struct keyspace_texts *texts) {
    struct map_change change = {.kind = MAP_KEYSPACE, .keyspace = *now(map, "k")};
    assert_true(keyspace_config_change(&change.keyspace, texts, &(struct setting_problem){0}));
    return sample_finish(changed(map, change));
}

static void former_settings_return_as_far_as_they_still_fit(void **state) {
    (void)state;
    struct cluster_map *map = at_version(sample_map(5), PROTOCOL_INTEGRITY);
    map = told(map,
               &(struct keyspace_texts){.n = "5", .r = "1", .w = "5", .pw = "4", .sloppy = "true"});
    map = told(map, &(struct keyspace_texts){.linearizable = "true", .n = "3"});
    map = told(map, &(struct keyspace_texts){.linearizable = "false", .dw = "1"});
    const struct keyspace_config *plain = now(map, "k");
    assert_true(plain->sloppy && !plain->strict && plain->n == 3 && plain->r == 2 && plain->w == 2);
    assert_true(plain->pw == 3 && plain->dw == 1);
    cluster_map_destroy(map);
}

static void a_move_begins_anew_when_a_version_brings_other_promises(void **state) {
    (void)state;
    struct map_change removal = {.kind = MAP_REMOVE, .name = bytes_of_text("n1")};
    struct cluster_map *map = changed(at_version(sample_map(5), PROTOCOL_DEFAULTS - 1), removal);
    assert_true(sample_moving(map) > 0);
    struct cluster_map *raised =
        cluster_map_upgrade(map, PROTOCOL_DEFAULTS, NULL, 0, &(struct buffer){0});
    const struct map_contents *contents = cluster_map_contents(raised);
    assert_int_equal(sample_moving(raised), contents->partition_count);
    for (uint32_t i = 0; i < contents->partition_count; i++)
        assert_int_equal(contents->partitions[i].since, contents->version);
    cluster_map_destroy(raised);
    cluster_map_destroy(map);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(other_promises_come_only_when_all_partitions_have_gone_through_the_phases),
        cmocka_unit_test(partitions_cannot_move_one_by_one_while_promises_change),
        cmocka_unit_test(a_name_changes_at_once),
        cmocka_unit_test(a_change_goes_back_while_it_is_under_way),
        cmocka_unit_test(a_second_change_of_promises_begins_the_phases_anew),
        cmocka_unit_test(keys_are_filed_anew_only_when_a_class_is_torn),
        cmocka_unit_test(a_new_keyspace_with_the_same_promises_moves_nothing),
        cmocka_unit_test(a_key_finds_its_keyspace_in_whatever_order_they_were_made),
        cmocka_unit_test(more_kinds_of_keys_than_can_be_filed_are_refused),
        cmocka_unit_test(other_promises_wait_while_all_partitions_wait_for_a_newcomer),
        cmocka_unit_test(a_move_changes_the_mode_whenever_a_key_gets_a_keyspace_of_the_other),
        cmocka_unit_test(an_old_version_ends_a_change_of_mode_but_begins_none),
        cmocka_unit_test(former_settings_return_as_far_as_they_still_fit),
        cmocka_unit_test(a_move_begins_anew_when_a_version_brings_other_promises),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
