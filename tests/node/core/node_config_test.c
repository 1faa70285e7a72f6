/* Settings that make no sense are refused before a node is made of them, with a sentence that names
 * the member. */
#include "engine/node/node.h"

#include "engine/node/core/core.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

enum { MEMBERS = 2 };

/* Whether two nodes may share a host and stand in these racks and data centres. */
static bool may_share_a_host(const char *rack, const char *datacentre) {
    struct member_config members[MEMBERS] = {
        {.name = bytes_of_text("n1"),
         .rack = bytes_of_text("r1"),
         .datacentre = bytes_of_text("east")},
        {.name = bytes_of_text("n2"),
         .rack = bytes_of_text(rack),
         .datacentre = bytes_of_text(datacentre)},
    };
    for (uint32_t i = 0; i < MEMBERS; i++) {
        members[i].address = bytes_of_text("somewhere:1");
        members[i].host = bytes_of_text("h1");
        members[i].weight = 1;
    }
    struct keyspace_config keyspace = keyspace_config_default();
    struct node_config config;
    node_config_default(&config);
    config.cluster = bytes_of_text("shop");
    config.name = members[0].name;
    config.members = members;
    config.member_count = MEMBERS;
    config.keyspaces = &keyspace;
    config.keyspace_count = 1;
    struct buffer problem = {0};
    bool valid = node_config_is_valid(&config, &problem);
    if (!valid)
        assert_non_null(memmem(problem.data, problem.size, "member n2: ", 11));
    buffer_deinit(&problem);
    return valid;
}

static void a_host_stands_in_one_rack_of_one_data_centre(void **state) {
    (void)state;
    assert_true(may_share_a_host("r1", "east"));
    assert_false(may_share_a_host("r2", "east"));
    assert_false(may_share_a_host("r1", "west"));
}

static void set(struct keyspace_config *keyspace, const struct keyspace_texts *texts) {
    struct setting_problem problem = {0};
    assert_true(keyspace_config_read(keyspace, texts, &problem));
}

/* Whoever adds a data centre must not find that requests wait for the distance from then on. */
static void another_n_keeps_what_requests_wait_for_in_data_centres(void **state) {
    (void)state;
    struct keyspace_config keyspace = keyspace_config_default();
    set(&keyspace, &(struct keyspace_texts){.n = "{east: 3, west: 2}", .r = "local", .w = "each"});
    set(&keyspace, &(struct keyspace_texts){.n = "{east: 3, west: 2, south: 1}"});
    assert_int_equal(keyspace.r_place, QUORUM_LOCAL);
    assert_int_equal(keyspace.r, 1);
    assert_int_equal(keyspace.w_place, QUORUM_EACH);
    assert_int_equal(keyspace.w, 5);
    set(&keyspace, &(struct keyspace_texts){.n = "5"});
    assert_int_equal(keyspace.r_place, QUORUM_ANYWHERE);
    assert_int_equal(keyspace.r, 3);
    assert_int_equal(keyspace.w_place, QUORUM_ANYWHERE);
    assert_int_equal(keyspace.w, 3);
}

/* --- each mistake has its sentence ------------------------------------------------------------ */

struct sample {
    struct member_config members[MEMBERS];
    struct keyspace_config keyspaces[2]; /* the second one counts only for some */
    struct node_config config;
};

static void no_cluster(struct sample *sample) {
    sample->config.cluster = (struct bytes){0};
}
static void long_password(struct sample *sample) {
    static char password[2000];
    sample->config.password = bytes_of(password, sizeof password);
}
static void stranger(struct sample *sample) {
    sample->config.name = bytes_of_text("n3");
}
static void no_members(struct sample *sample) {
    sample->config.member_count = 0;
}
static void no_name(struct sample *sample) {
    sample->members[1].name = (struct bytes){0};
}
static void same_name(struct sample *sample) {
    sample->members[1].name = sample->members[0].name;
}
static void no_weight(struct sample *sample) {
    sample->members[1].weight = 0;
}
static void no_address(struct sample *sample) {
    sample->members[1].address = (struct bytes){0};
}
static void no_keyspaces(struct sample *sample) {
    sample->config.keyspace_count = 0;
}
static void same_prefix(struct sample *sample) {
    sample->config.keyspace_count = 2;
}
static void no_default(struct sample *sample) {
    sample->keyspaces[0].prefix = bytes_of_text("a");
}
static void too_many_reads(struct sample *sample) {
    sample->keyspaces[0].r = 4;
}
static void too_far(struct sample *sample) {
    set(&sample->keyspaces[0], &(struct keyspace_texts){.n = "{east: 2}"});
}
static void torn_apart(struct sample *sample) {
    sample->config.protocol_newest = PROTOCOL_DIRECTORIES;
    sample->config.keyspace_count = 2;
    sample->keyspaces[1].prefix = bytes_of_text("a");
    set(&sample->keyspaces[0], &(struct keyspace_texts){.n = "{east: 1}"});
    set(&sample->keyspaces[1], &(struct keyspace_texts){.n = "{west: 1}"});
}
static void little_memory(struct sample *sample) {
    sample->config.memory_bytes_max = 31 << 20;
    sample->config.value_bytes_max = 2 << 20;
}
static void many_clients(struct sample *sample) {
    sample->config.clients_max = 1000000;
}

static void settings_that_make_no_sense_are_refused_with_the_reason(void **state) {
    (void)state;
    static const struct {
        void (*change)(struct sample *sample);
        const char *says;
    } MISTAKES[] = {
        {NULL, ""},
        {no_cluster, "cluster: a name has from 1 to 255 characters"},
        {long_password, "password: must not be longer than 1024 characters"},
        {stranger, "node: n3 is not among the members"},
        {no_members, "members: there must be from 1 to 1024"},
        {no_name, "a name has from 1 to 63 characters"},
        {same_name, "member n1: the name is given twice"},
        {no_weight, "member n2: weight must be from 1 to 64"},
        {no_address, "member n2: it needs an address"},
        {no_keyspaces, "keyspaces: there must be from 1 to 32"},
        {same_prefix, "keyspaces: two have the same prefix"},
        {no_default, "keyspaces: one must have the empty prefix"},
        {too_many_reads, "r: 4 is not from 1 to 3"},
        {too_far, "n: there is only 1 host in data centre east, for 2 replicas"},
        {torn_apart, "n: another keyspace has more replicas in one data centre"},
        {little_memory, "limits.memory: must be at least 16 times limits.value"},
        {many_clients, "limits.clients: each client needs 1 KiB"},
    };
    for (size_t i = 0; i < sizeof MISTAKES / sizeof *MISTAKES; i++) {
        struct sample sample = {
            .keyspaces = {keyspace_config_default(), keyspace_config_default()}};
        node_config_default(&sample.config);
        for (uint32_t j = 0; j < MEMBERS; j++)
            sample.members[j] =
                (struct member_config){.name = bytes_of_text(j == 0 ? "n1" : "n2"),
                                       .address = bytes_of_text("somewhere:1"),
                                       .datacentre = bytes_of_text(j == 0 ? "east" : "west"),
                                       .weight = 1};
        sample.config.cluster = bytes_of_text("shop");
        sample.config.name = sample.members[0].name;
        sample.config.members = sample.members;
        sample.config.member_count = MEMBERS;
        sample.config.keyspaces = sample.keyspaces;
        sample.config.keyspace_count = 1;
        if (MISTAKES[i].change != NULL)
            MISTAKES[i].change(&sample);
        struct buffer problem = {0};
        assert_int_equal(node_config_is_valid(&sample.config, &problem),
                         MISTAKES[i].change == NULL);
        buffer_put_u8(&problem, 0);
        if (strstr((const char *)problem.data, MISTAKES[i].says) == NULL)
            fail_msg("'%s' is not in: %s", MISTAKES[i].says, (const char *)problem.data);
        buffer_deinit(&problem);
    }
}

static void promises_that_cannot_be_read_are_refused_by_their_key(void **state) {
    (void)state;
    static const struct {
        struct keyspace_texts texts;
        const char *key;
    } MISTAKES[] = {
        {{.n = "many"}, "n"},
        {{.n = "{east: x}"}, "n"},
        {{.n = "{east: 8, west: 8}"}, "n"},
        {{.r = "local"}, "r"},
        {{.w = "each"}, "w"},
        {{.r = "most"}, "r"},
        {{.sloppy = "maybe"}, "sloppy"},
    };
    for (size_t i = 0; i < sizeof MISTAKES / sizeof *MISTAKES; i++) {
        struct keyspace_config keyspace = keyspace_config_default();
        struct setting_problem problem = {0};
        assert_false(keyspace_config_read(&keyspace, &MISTAKES[i].texts, &problem));
        assert_string_equal(problem.key, MISTAKES[i].key);
        buffer_deinit(&problem.why);
    }
}

static void assert_no_word_points_into(const void *items, size_t size, struct bytes lent) {
    for (size_t at = 0; at + sizeof(uintptr_t) <= size; at += sizeof(uintptr_t)) {
        uintptr_t word;
        memcpy(&word, (const char *)items + at, sizeof word);
        assert_not_in_range(word, (uintptr_t)lent.data, (uintptr_t)lent.data + lent.size);
    }
}

/* The replay of a recording reuses the memory of the configuration. */
static void a_node_borrows_no_text_from_its_configuration(void **state) {
    (void)state;
    struct bytes text = bytes_of_text("lent");
    struct member_config member = {text, text, text, text, text, text, text, 1, false};
    struct keyspace_config keyspace = keyspace_config_default();
    struct node_config config;
    node_config_default(&config);
    config.cluster = config.name = config.map = config.release = config.compared = text;
    config.password = config.second_password = text;
    config.peer_secret = config.second_peer_secret = keyspace.name = text;
    config.members = &member;
    config.keyspaces = &keyspace;
    config.member_count = config.keyspace_count = 1;
    struct node *node = node_create(&config);
    const struct node_config *kept = &node->config;
    assert_no_word_points_into(kept, sizeof *kept, text);
    assert_no_word_points_into(kept->members, sizeof member, text);
    assert_no_word_points_into(kept->keyspaces, sizeof keyspace, text);
    node_destroy(node);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_host_stands_in_one_rack_of_one_data_centre),
        cmocka_unit_test(another_n_keeps_what_requests_wait_for_in_data_centres),
        cmocka_unit_test(settings_that_make_no_sense_are_refused_with_the_reason),
        cmocka_unit_test(promises_that_cannot_be_read_are_refused_by_their_key),
        cmocka_unit_test(a_node_borrows_no_text_from_its_configuration),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
