#include "tests/cluster/support/sample_map.h"

#include "engine/base/hash.h"
#include "engine/base/text.h"
#include "engine/data/stored_formats.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>
#include <stdlib.h>

enum { CHECK_SIZE = 4 };

/* --- bytes ------------------------------------------------------------------------------------ */

/* In memory of exactly this size, so that the sanitizer sees every byte read too many. */
static bool decodes(struct bytes bytes) {
    uint8_t *copy = malloc(bytes.size == 0 ? 1 : bytes.size);
    assert_non_null(copy);
    if (bytes.size > 0)
        memcpy(copy, bytes.data, bytes.size);
    struct buffer problem = {0};
    struct cluster_map *map = cluster_map_decode(bytes_of(copy, bytes.size), &problem);
    free(copy);
    bool good = map != NULL;
    assert_true(good == (problem.size == 0));
    if (good)
        assert_true(bytes_equal(cluster_map_bytes(map), bytes));
    cluster_map_destroy(map);
    buffer_deinit(&problem);
    return good;
}

static void a_map_comes_back_from_its_bytes(void **state) {
    (void)state;
    struct cluster_map *map = sample_full_map();
    const struct map_contents *contents = cluster_map_contents(map);
    assert_true(decodes(cluster_map_bytes(map)));
    struct buffer problem = {0};
    struct cluster_map *again = cluster_map_make(contents, &problem);
    assert_non_null(again);
    assert_int_equal(cluster_map_digest(again), cluster_map_digest(map));
    assert_int_equal(contents->staged_count, 6);
    assert_int_equal(contents->banned_count, 1);
    assert_true(contents->members[cluster_map_find(map, hash64(bytes_of_text("n5")))].life ==
                0x123456789abcdef);
    cluster_map_destroy(again);
    cluster_map_destroy(map);
}

static void only_a_map_that_sets_an_atomicity_has_format_2_and_needs_version_7(void **state) {
    (void)state;
    struct cluster_map *map = sample_full_map();
    struct map_contents contents = *cluster_map_contents(map);
    struct map_change change = {.kind = MAP_KEYSPACE, .keyspace = contents.keyspaces[0]};
    struct buffer problem = {0};
    assert_int_equal(cluster_map_bytes(map).data[0], 1);
    change.keyspace.atomicity = ATOMICITY_REFUSE;
    contents.staged = &change;
    contents.staged_count = 1;
    assert_null(cluster_map_make(&contents, &problem));
    buffer_put_u8(&problem, 0);
    assert_non_null(strstr((const char *)problem.data, "dunlin cluster upgrade"));
    contents.protocol = PROTOCOL_TYPES;
    struct cluster_map *raised = cluster_map_make(&contents, &problem);
    assert_int_equal(cluster_map_bytes(raised).data[0], 2);
    assert_int_equal(cluster_map_contents(raised)->staged[0].keyspace.atomicity, ATOMICITY_REFUSE);
    buffer_deinit(&problem);
    cluster_map_destroy(raised);
    cluster_map_destroy(map);
}

static void a_home_is_stored_as_a_text_and_needs_version_14(void **state) {
    (void)state;
    struct cluster_map *map = sample_full_map();
    struct map_contents contents = *cluster_map_contents(map);
    struct map_change change = {.kind = MAP_KEYSPACE, .keyspace = keyspace_config_default()};
    struct keyspace_texts texts = {.n = "east: 2, west: 1", .dw = "1", .home = "west"};
    struct buffer problem = {0};
    assert_true(keyspace_config_read(&change.keyspace, &texts, &(struct setting_problem){0}));
    contents.staged = &change;
    contents.staged_count = 1;
    contents.protocol = PROTOCOL_DIRECTORIES;
    assert_null(cluster_map_make(&contents, &problem));
    buffer_put_u8(&problem, 0);
    assert_non_null(strstr((const char *)problem.data, "home needs the cluster's version 14"));
    contents.protocol = PROTOCOL_DEFAULTS;
    struct cluster_map *raised = cluster_map_make(&contents, &problem);
    assert_int_equal(cluster_map_bytes(raised).data[0], 7);
    assert_true(keyspace_configs_are_equal(&cluster_map_contents(raised)->staged[0].keyspace,
                                           &change.keyspace));
    change.keyspace.home = bytes_of_text("north");
    assert_null(cluster_map_make(&contents, &problem));
    buffer_deinit(&problem);
    cluster_map_destroy(raised);
    cluster_map_destroy(map);
}

static void a_map_that_is_cut_or_flipped_anywhere_is_refused(void **state) {
    (void)state;
    struct cluster_map *map = sample_full_map();
    struct bytes bytes = cluster_map_bytes(map);
    for (size_t size = 0; size < bytes.size; size++)
        assert_false(decodes(bytes_slice(bytes, 0, size)));
    struct buffer flipped = {0};
    buffer_append(&flipped, bytes);
    for (size_t bit = 0; bit < bytes.size * 8; bit++) {
        flipped.data[bit / 8] ^= (uint8_t)(1 << bit % 8);
        assert_false(decodes(buffer_bytes(&flipped)));
        flipped.data[bit / 8] ^= (uint8_t)(1 << bit % 8);
    }
    buffer_deinit(&flipped);
    cluster_map_destroy(map);
}

/* The checksum keeps chance out. Here it does not help: a map is refused by its rules, or it is
 * another valid map. */
static void a_flipped_map_with_a_right_checksum_does_no_harm(void **state) {
    (void)state;
    struct cluster_map *map = sample_full_map();
    struct buffer sealed = {0};
    buffer_append(&sealed, cluster_map_bytes(map));
    size_t checked = sealed.size - CHECK_SIZE;
    uint32_t accepted = 0;
    for (size_t bit = 0; bit < checked * 8; bit++) {
        sealed.data[bit / 8] ^= (uint8_t)(1 << bit % 8);
        uint32_t check = checksum32(bytes_of(sealed.data, checked));
        memcpy(sealed.data + checked, &check, sizeof check);
        accepted += decodes(buffer_bytes(&sealed));
        sealed.data[bit / 8] ^= (uint8_t)(1 << bit % 8);
    }
    assert_true(accepted > 0);
    buffer_deinit(&sealed);
    cluster_map_destroy(map);
}

/* --- rules ------------------------------------------------------------------------------------ */

static struct map_contents spoiled;

static void no_weight(void) {
    spoiled.members[1].weight = 0;
}
static void no_address(void) {
    spoiled.members[0].address = (struct bytes){0};
}
static void same_name(void) {
    spoiled.members[1] = spoiled.members[0];
}
static void torn_host(void) {
    spoiled.members[1].host = spoiled.members[0].host;
    spoiled.members[1].rack = bytes_of_text("elsewhere");
}
static void nobody_serves(void) {
    for (uint32_t i = 0; i < spoiled.member_count; i++)
        spoiled.members[i].standing = STANDING_JOINING;
}
static void banned_member(void) {
    static uint64_t id;
    id = spoiled.members[2].id;
    spoiled.banned = &id;
    spoiled.banned_count = 1;
}
static void no_owner(void) {
    spoiled.partitions[7].owners.count = 0;
}
static void stranger_owns(void) {
    spoiled.partitions[7].owners.members[1] = (uint16_t)spoiled.member_count;
}
static void owns_twice(void) {
    spoiled.partitions[7].owners.members[1] = spoiled.partitions[7].owners.members[0];
}
static void moves_to_one_host(void) {
    struct map_partition *partition = &spoiled.partitions[7];
    partition->next = partition->owners;
    spoiled.members[partition->next.members[0]].host = bytes_of_text("h");
    spoiled.members[partition->next.members[1]].host = bytes_of_text("h");
}
static void stays_with_leaver(void) {
    spoiled.members[spoiled.partitions[0].owners.members[0]].standing = STANDING_LEAVING;
}
static void fewer_owners(void) {
    spoiled.partitions[7].owners.count--;
}
static void odd_partitions(void) {
    spoiled.partition_count--;
}
static void no_default(void) {
    spoiled.keyspaces[0].prefix = bytes_of_text("a");
}
static void too_many_readers(void) {
    spoiled.keyspaces[0].r = 4;
}
static void too_many_copies(void) {
    spoiled.keyspaces[0].n = 16;
}

static void nobody(void) {
    spoiled.member_count = 0;
}
static void endless_text(void) {
    static uint8_t text[MAP_TEXT_MAX + 1];
    spoiled.members[1].rack = bytes_of(text, sizeof text);
}
static void no_keyspace(void) {
    spoiled.keyspace_count = 0;
}

/* Three members in the east and one in the west, and keyspaces that want these data centres. */
static void place(const char *prefix, const char *first, const char *second) {
    static struct keyspace_config keyspaces[2];
    const char *const wanted[] = {first, second};
    for (uint32_t i = 0; i < spoiled.member_count; i++)
        spoiled.members[i].datacentre = bytes_of_text(i < 3 ? "east" : "west");
    for (uint32_t i = 0; i < 2; i++) {
        keyspaces[i] = spoiled.keyspaces[0];
        assert_true(centres_parse(bytes_of_text(wanted[i]), &keyspaces[i].centres));
        keyspaces[i].n = (uint8_t)centres_total(&keyspaces[i].centres);
        keyspaces[i].r = keyspaces[i].w = 1;
    }
    keyspaces[1].name = bytes_of_text("shop");
    keyspaces[1].prefix = bytes_of_text(prefix);
    spoiled.keyspaces = keyspaces;
    spoiled.keyspace_count = 2;
}
static void too_few_hosts_in_the_west(void) {
    place("s", "{east: 2, west: 1}", "{east: 2, west: 2}");
}
static void nobody_in_the_north(void) {
    place("s", "{east: 2}", "{east: 2, north: 1}");
}
static void torn_centres(void) {
    struct keyspace_config *in_force = spoiled.keyspaces;
    place("s", "{east: 2}", "{east: 1, west: 1}");
    spoiled.next_keyspaces = spoiled.keyspaces;
    spoiled.next_keyspace_count = spoiled.keyspace_count;
    spoiled.keyspaces = in_force;
    spoiled.keyspace_count = 1;
}
static void too_many_places(void) {
    place("s", "{east: 8}", "{west: 8}");
}
static void places_without_owners(void) {
    place("s", "{east: 3}", "{west: 1}");
}
static void same_prefix(void) {
    place("", "{east: 2}", "{east: 2}");
}

static const struct {
    void (*spoil)(void);
    const char *sentence;
} FAULTS[] = {
    {no_weight, "weight must be from 1 to 64"},
    {no_address, "it needs an address"},
    {same_name, "the name is given twice"},
    {torn_host, "another one on its host has another rack or data centre"},
    {nobody_serves, "no member would serve any more"},
    {banned_member, "a member of this name was removed, and its name never comes back"},
    {no_owner, "partition 7: it has no replica"},
    {stranger_owns, "partition 7: a replica is not among the members"},
    {owns_twice, "partition 7: a member owns it twice"},
    {moves_to_one_host, "two of its replicas are on one host"},
    {stays_with_leaver, "it would stay with a member that leaves"},
    {fewer_owners, "partition 7: it has more or fewer replicas than the others"},
    {odd_partitions, "the number of partitions must be a power of two up to 16384"},
    {no_default, "one keyspace must have the empty prefix, for all other keys"},
    {too_many_readers, "keyspace default: r must be from 1 to n"},
    {too_many_copies, "keyspace default: n must be from 1 to 15"},
    {nobody, "there must be from 1 to 1024 members"},
    {endless_text, "no text may have more than 255 characters"},
    {no_keyspace, "there must be from 1 to 32 keyspaces"},
    {too_few_hosts_in_the_west, "keyspace shop: there is only 1 host in data centre west, for 2"},
    {nobody_in_the_north, "keyspace shop: no member is in data centre north, for 1 replica."},
    {torn_centres, CENTRES_DO_NOT_NEST},
    {too_many_places, "may add up to 15"},
    {places_without_owners, "partition 0: it has fewer replicas than the keyspaces name"},
    {same_prefix, "keyspace shop: another one has the same prefix"},
};

/* Copies what the faults above change. */
static void copy_contents(const struct map_contents *contents, struct map_member *members,
                          struct map_partition *partitions, struct keyspace_config *keyspace) {
    spoiled = *contents;
    memcpy(members, contents->members, contents->member_count * sizeof *members);
    memcpy(partitions, contents->partitions, contents->partition_count * sizeof *partitions);
    *keyspace = contents->keyspaces[0];
    spoiled.members = members;
    spoiled.partitions = partitions;
    spoiled.keyspaces = keyspace;
}

static void each_fault_is_told_in_a_sentence(void **state) {
    (void)state;
    struct cluster_map *map = sample_map(4);
    struct map_member members[SAMPLE_MEMBERS_MAX];
    struct map_partition partitions[SAMPLE_PARTITIONS];
    struct keyspace_config keyspace;
    for (size_t i = 0; i < sizeof FAULTS / sizeof *FAULTS; i++) {
        copy_contents(cluster_map_contents(map), members, partitions, &keyspace);
        FAULTS[i].spoil();
        struct buffer problem = {0};
        assert_null(cluster_map_make(&spoiled, &problem));
        text_append(&problem, "."); /* so that a row can ask for the end, too */
        buffer_put_u8(&problem, 0);
        if (strstr((const char *)problem.data, FAULTS[i].sentence) == NULL)
            fail_msg("'%s' instead of '%s'", (const char *)problem.data, FAULTS[i].sentence);
        buffer_deinit(&problem);
    }
    cluster_map_destroy(map);
}

/* --- voters ----------------------------------------------------------------------------------- */

static void voters_are_spread_over_data_centres(void **state) {
    (void)state;
    static const char *const CENTRES[] = {"west", "west", "west", "west", "west",  "west",
                                          "west", "west", "east", "east", "south", "south"};
    struct map_member members[SAMPLE_MEMBERS_MAX];
    for (uint32_t i = 0; i < SAMPLE_MEMBERS_MAX; i++) {
        members[i] = sample_member(i);
        members[i].datacentre = bytes_of_text(CENTRES[i]);
    }
    struct keyspace_config keyspace = {.name = bytes_of_text("default"), .n = 3, .r = 2, .w = 2};
    struct map_contents founding = {.protocol = 1,
                                    .members = members,
                                    .member_count = SAMPLE_MEMBERS_MAX,
                                    .keyspaces = &keyspace,
                                    .keyspace_count = 1,
                                    .partition_count = SAMPLE_PARTITIONS};
    struct buffer problem = {0};
    struct cluster_map *map = cluster_map_found(&founding, &problem);
    assert_non_null(map);
    uint16_t voters[MAP_VOTERS_MAX];
    assert_int_equal(cluster_map_voters(map, voters), MAP_VOTERS_MAX);
    uint32_t in_west = 0;
    for (uint32_t i = 0; i < MAP_VOTERS_MAX; i++)
        in_west += bytes_equal(cluster_map_contents(map)->members[voters[i]].datacentre,
                               bytes_of_text("west"));
    assert_int_equal(in_west, 3);
    cluster_map_destroy(map);
}

/* `hosts` has a letter for each member. */
static uint32_t voters_on(const char *hosts, uint32_t protocol, uint64_t version) {
    struct map_member members[SAMPLE_MEMBERS_MAX];
    struct keyspace_config keyspace = {.name = bytes_of_text("default"), .n = 1, .r = 1, .w = 1};
    struct map_contents contents = {.protocol = protocol,
                                    .members = members,
                                    .member_count = (uint32_t)bytes_of_text(hosts).size,
                                    .keyspaces = &keyspace,
                                    .keyspace_count = 1,
                                    .partition_count = SAMPLE_PARTITIONS};
    for (uint32_t i = 0; i < contents.member_count; i++) {
        members[i] = sample_member(i);
        members[i].host = (struct bytes){.data = (const uint8_t *)&hosts[i], .size = 1};
    }
    struct buffer problem = {0};
    struct cluster_map *first = sample_step(NULL, cluster_map_found(&contents, &problem), &problem);
    contents = *cluster_map_contents(first);
    contents.version = version;
    struct cluster_map *map = sample_step(first, cluster_map_make(&contents, &problem), &problem);
    uint16_t voters[MAP_VOTERS_MAX];
    uint32_t count = cluster_map_voters(map, voters);
    cluster_map_destroy(map);
    return count;
}

static void of_three_hosts_or_more_none_has_half_of_the_votes(void **state) {
    (void)state;
    assert_int_equal(voters_on("aabc", PROTOCOL_LIFETIMES, 2), 3);
    assert_int_equal(voters_on("abcdddd", PROTOCOL_LIFETIMES, 2), 5);
    assert_int_equal(voters_on("aaaabbc", PROTOCOL_LIFETIMES, 2), 5);
    assert_int_equal(voters_on("aaaabbbbcccc", PROTOCOL_LIFETIMES, 2), 7);
    assert_int_equal(voters_on("aaab", PROTOCOL_LIFETIMES, 2), 4);
}

static void the_first_map_and_older_clusters_keep_all_their_voters(void **state) {
    (void)state;
    assert_int_equal(voters_on("abcdddd", PROTOCOL_LIFETIMES, 1), 7);
    assert_int_equal(voters_on("abcdddd", PROTOCOL_LIFETIMES - 1, 2), 7);
}

static void more_than_eight_replicas_need_version_8_and_mark_the_format(void **state) {
    (void)state;
    struct cluster_map *map = sample_map(SAMPLE_MEMBERS_MAX);
    struct map_contents contents = *cluster_map_contents(map);
    struct map_change change = {.kind = MAP_KEYSPACE, .keyspace = contents.keyspaces[0]};
    struct buffer problem = {0};
    change.keyspace.n = 9;
    contents.staged = &change;
    contents.staged_count = 1;
    contents.protocol = PROTOCOL_TYPES;
    assert_null(cluster_map_make(&contents, &problem));
    assert_true(bytes_start_with(buffer_bytes(&problem), bytes_of_text("an n above 8 needs")));
    contents.protocol = PROTOCOL_ACTORS;
    struct cluster_map *wide = sample_finish(sample_commit(cluster_map_make(&contents, &problem)));
    assert_int_equal(cluster_map_contents(wide)->partitions[0].owners.count, 9);
    assert_int_equal(cluster_map_bytes(wide).data[0], 1 | MAP_FORMAT_WIDE);
    assert_false(cluster_map_is_too_new(cluster_map_bytes(wide), "it", &problem));
    buffer_deinit(&problem);
    cluster_map_destroy(wide);
    cluster_map_destroy(map);
}

static struct cluster_map *found_at_version_13(const char *first, const char *second) {
    struct map_member members[5];
    struct keyspace_config keyspace = {.name = bytes_of_text("default")};
    struct buffer problem = {0};
    for (uint32_t i = 0; i < 5; i++)
        members[i] = sample_member(i);
    spoiled = (struct map_contents){.protocol = PROTOCOL_DIRECTORIES,
                                    .members = members,
                                    .member_count = 5,
                                    .keyspaces = &keyspace,
                                    .partition_count = SAMPLE_PARTITIONS};
    place("s", first, second);
    return sample_step(NULL, cluster_map_found(&spoiled, &problem), &problem);
}

static void version_13_inherits_keyspaces_that_do_not_nest_and_makes_none(void **state) {
    (void)state;
    struct cluster_map *map = sample_renew(found_at_version_13("{east: 2}", "{west: 2}"), 0, 7);
    assert_int_equal(cluster_map_contents(map)->version, 2);
    cluster_map_destroy(map);

    map = found_at_version_13("{east: 2}", "{east: 2, west: 2}");
    struct map_change change = {.kind = MAP_KEYSPACE,
                                .keyspace = cluster_map_contents(map)->keyspaces[0]};
    struct buffer problem = {0};
    assert_true(centres_parse(bytes_of_text("{east: 3}"), &change.keyspace.centres));
    change.keyspace.n = 3;
    assert_null(cluster_map_stage(map, &change, &problem));
    buffer_put_u8(&problem, 0);
    assert_non_null(strstr((const char *)problem.data, CENTRES_DO_NOT_NEST));
    buffer_deinit(&problem);
    cluster_map_destroy(map);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_map_comes_back_from_its_bytes),
        cmocka_unit_test(only_a_map_that_sets_an_atomicity_has_format_2_and_needs_version_7),
        cmocka_unit_test(a_home_is_stored_as_a_text_and_needs_version_14),
        cmocka_unit_test(a_map_that_is_cut_or_flipped_anywhere_is_refused),
        cmocka_unit_test(a_flipped_map_with_a_right_checksum_does_no_harm),
        cmocka_unit_test(each_fault_is_told_in_a_sentence),
        cmocka_unit_test(voters_are_spread_over_data_centres),
        cmocka_unit_test(of_three_hosts_or_more_none_has_half_of_the_votes),
        cmocka_unit_test(the_first_map_and_older_clusters_keep_all_their_voters),
        cmocka_unit_test(more_than_eight_replicas_need_version_8_and_mark_the_format),
        cmocka_unit_test(version_13_inherits_keyspaces_that_do_not_nest_and_makes_none),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
