/* A client that visits every master meets each key once, and any other meets all keys. */
#include "tests/node/support/whole/small_cluster.h"

#include "engine/data/slot.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

enum { NODES = 5, KEYS = 200, HIDDEN = 1 };

static void small_pages(struct node_config *config) {
    static const struct keyspace_config KEYSPACES[] = {
        {.name = {(const uint8_t *)"default", 7}, .n = 3, .r = 2, .w = 2, .sloppy = true},
        {.name = {(const uint8_t *)"one", 3},
         .prefix = {(const uint8_t *)"1:", 2},
         .n = 1,
         .r = 1,
         .w = 1},
    };
    config->keyspaces = KEYSPACES;
    config->keyspace_count = 2;
}

static void name_key(uint32_t i, char name[16]) {
    (void)snprintf(name, 16, "%s%u;", i % 4 == 0 ? "1:" : "key:", i);
}

/* Clients cannot reach the second node, and CLUSTER SLOTS does not name it. */
static void with_one_hidden(struct node_config *config) {
    static struct member_config members[NODES];
    small_pages(config);
    memcpy(members, config->members, sizeof members);
    members[HIDDEN].client_address = (struct bytes){0};
    config->members = members;
}

static struct small_cluster *create(void (*configure)(struct node_config *config)) {
    struct small_cluster_options options = {
        .nodes = NODES, .n = 3, .r = 2, .w = 2, .sloppy = true, .configure = configure};
    struct small_cluster *cluster = small_cluster_create(&options);
    small_cluster_start_all(cluster);
    for (uint32_t i = 0; i < KEYS; i++) {
        char key[16];
        name_key(i, key);
        assert_string_equal(small_cluster_ask(cluster, i % NODES, "SET", key, "v", NULL), "+OK");
    }
    small_cluster_run(cluster, duration_of_seconds(1));
    return cluster;
}

/* Counts how often each key is met in a walk over one node. Returns how many were met. */
static uint32_t walk_from(struct small_cluster *cluster, uint32_t node, char cursor[24],
                          const char *held, uint8_t met[KEYS]) {
    uint32_t all = 0;
    do {
        const char *reply =
            small_cluster_ask(cluster, node, "SCAN", cursor, "COUNT", "7", held, NULL);
        assert_int_equal(reply[0], '[');
        size_t size = strcspn(reply + 1, ",");
        memcpy(cursor, reply + 1, size);
        cursor[size] = 0;
        for (uint32_t i = 0; i < KEYS; i++) {
            char key[16];
            name_key(i, key);
            bool is_met = strstr(reply, key) != NULL;
            met[i] = (uint8_t)(met[i] + is_met);
            all += is_met;
        }
    } while (strcmp(cursor, "0") != 0);
    return all;
}

static uint32_t walk(struct small_cluster *cluster, uint32_t node, const char *held,
                     uint8_t met[KEYS]) {
    char cursor[24] = "0";
    return walk_from(cluster, node, cursor, held, met);
}

static uint32_t size_of(struct small_cluster *cluster, uint32_t node) {
    const char *reply = small_cluster_ask(cluster, node, "DBSIZE", NULL);
    assert_int_equal(reply[0], ':');
    return (uint32_t)strtoul(reply + 1, NULL, 10);
}

static void ask_for_slots(struct small_cluster *cluster, uint32_t node) {
    assert_non_null(strstr(small_cluster_ask(cluster, node, "CLUSTER", "SLOTS", NULL), "16383"));
}

/* The connections that wrote the keys have shown themselves to be plain clients. */
static struct small_cluster *create_with_new_clients(void (*configure)(struct node_config *)) {
    struct small_cluster *cluster = create(configure);
    for (uint32_t node = 0; node < NODES; node++) {
        small_cluster_stop(cluster, node);
        small_cluster_start(cluster, node);
    }
    small_cluster_run(cluster, duration_of_seconds(15));
    return cluster;
}

static void check_masters_add_up(struct small_cluster *cluster, uint32_t left_out) {
    uint8_t met[KEYS] = {0};
    for (uint32_t node = 0; node < NODES; node++) {
        if (node == left_out)
            continue;
        ask_for_slots(cluster, node);
        assert_int_equal(size_of(cluster, node), walk(cluster, node, NULL, met));
    }
    for (uint32_t i = 0; i < KEYS; i++)
        assert_int_equal(met[i], 1);
}

static void check_sees_all(struct small_cluster *cluster, uint32_t node) {
    uint8_t met[KEYS] = {0};
    assert_int_equal(walk(cluster, node, NULL, met), KEYS);
    assert_null(memchr(met, 0, KEYS));
    assert_int_equal(size_of(cluster, node), KEYS);
}

static void a_client_that_asks_every_master_for_its_slots_meets_each_key_once(void **state) {
    (void)state;
    struct small_cluster *cluster = create_with_new_clients(small_pages);
    check_masters_add_up(cluster, NODES);
    small_cluster_destroy(cluster);
}

static void a_plain_client_sees_all_keys_beside_a_cluster_client_of_its_host(void **state) {
    (void)state;
    struct small_cluster *cluster = create_with_new_clients(small_pages);
    ask_for_slots(cluster, 0);
    small_cluster_run(cluster, duration_of_seconds(5));
    for (uint32_t node = 1; node < NODES; node++)
        check_sees_all(cluster, node);
    small_cluster_destroy(cluster);
}

static void a_person_who_has_looked_at_the_slots_sees_all_keys(void **state) {
    (void)state;
    struct small_cluster *cluster = create_with_new_clients(small_pages);
    (void)small_cluster_ask(cluster, 0, "COMMAND", "DOCS", "GET", NULL);
    ask_for_slots(cluster, 0);
    check_sees_all(cluster, 0);
    ask_for_slots(cluster, 1);
    for (uint32_t i = 0; i < KEYS; i++) {
        char key[16];
        name_key(i, key);
        (void)small_cluster_ask(cluster, 1, "GET", key, NULL);
    }
    check_sees_all(cluster, 1);
    small_cluster_destroy(cluster);
}

static void the_shares_follow_the_slots_and_old_slots_get_all_keys(void **state) {
    (void)state;
    struct small_cluster *cluster = create_with_new_clients(NULL);
    small_cluster_crash(cluster, 1, KEEP_WRITTEN);
    small_cluster_run(cluster, duration_of_seconds(5));
    ask_for_slots(cluster, 0);
    check_sees_all(cluster, 0); /* Others may not suspect the node yet. */
    small_cluster_run(cluster, duration_of_seconds(15));
    check_masters_add_up(cluster, 1);
    small_cluster_start(cluster, 1);
    small_cluster_run(cluster, duration_of_seconds(15));
    check_sees_all(cluster, 0); /* This client does not know that the master is back. */
    check_masters_add_up(cluster, NODES);
    small_cluster_destroy(cluster);
}

static void the_masters_also_show_what_only_a_node_without_clients_stores(void **state) {
    (void)state;
    struct small_cluster *cluster = create_with_new_clients(with_one_hidden);
    check_masters_add_up(cluster, HIDDEN);
    small_cluster_destroy(cluster);
}

static void a_scan_of_a_share_begins_again_at_another_node(void **state) {
    (void)state;
    struct small_cluster *cluster = create_with_new_clients(small_pages);
    ask_for_slots(cluster, 0);
    ask_for_slots(cluster, 1);
    char cursor[24];
    const char *page = small_cluster_ask(cluster, 0, "SCAN", "0", "COUNT", "1", NULL);
    (void)snprintf(cursor, sizeof cursor, "%.*s", (int)strcspn(page + 1, ","), page + 1);
    assert_string_not_equal(cursor, "0");
    uint8_t met[KEYS] = {0};
    assert_int_equal(walk_from(cluster, 1, cursor, NULL, met), KEYS);
    small_cluster_destroy(cluster);
}

static void a_scan_of_a_share_begins_again_when_the_slots_have_changed(void **state) {
    (void)state;
    struct small_cluster *cluster = create_with_new_clients(NULL);
    ask_for_slots(cluster, 0);
    char cursor[24];
    const char *page = small_cluster_ask(cluster, 0, "SCAN", "0", "COUNT", "1", NULL);
    (void)snprintf(cursor, sizeof cursor, "%.*s", (int)strcspn(page + 1, ","), page + 1);
    small_cluster_crash(cluster, 1, KEEP_WRITTEN);
    small_cluster_run(cluster, duration_of_seconds(20));
    ask_for_slots(cluster, 0);
    uint8_t met[KEYS] = {0};
    assert_int_equal(walk_from(cluster, 0, cursor, NULL, met), KEYS);
    small_cluster_destroy(cluster);
}

/* Which nodes CLUSTER SLOTS names first for some slots: a bit for each. */
static uint32_t masters(struct small_cluster *cluster, uint32_t asked) {
    const char *reply = small_cluster_ask(cluster, asked, "CLUSTER", "SLOTS", NULL);
    uint32_t found = 0;
    for (const char *at = reply; (at = strstr(at, "[:")) != NULL; at++) {
        uint32_t node;
        if (sscanf(at, "[:%*u, :%*u, [n%u,", &node) == 1)
            found |= 1u << node;
    }
    return found;
}

/* Clients send commands to the first that is named. */
static void the_masters_are_those_that_live(void **state) {
    (void)state;
    struct small_cluster *cluster = create(small_pages);
    assert_int_equal(masters(cluster, 0), (1 << NODES) - 1);
    small_cluster_crash(cluster, 1, KEEP_WRITTEN);
    small_cluster_run(cluster, duration_of_seconds(15));
    assert_int_equal(masters(cluster, 0), (1 << NODES) - 1 - (1 << 1));
    small_cluster_destroy(cluster);
}

static void with_addresses_of_version_6(struct node_config *config) {
    static struct member_config members[NODES];
    static const char *const ADDRESSES[] = {"[::1]:7000", "[::1]:7001", "[::1]:7002", "[::1]:7003",
                                            "[::1]:7004"};
    small_pages(config);
    memcpy(members, config->members, sizeof members);
    for (uint32_t i = 0; i < NODES; i++)
        members[i].client_address = bytes_of_text(ADDRESSES[i]);
    config->members = members;
}

/* A client connects to what stands there, and brackets are no part of an address. */
static void each_slot_is_listed_once_with_addresses_that_clients_can_use(void **state) {
    (void)state;
    struct small_cluster *cluster = create(with_addresses_of_version_6);
    const char *reply = small_cluster_ask(cluster, 1, "CLUSTER", "SLOTS", NULL);
    uint8_t listed[SLOT_COUNT] = {0};
    for (const char *at = reply; (at = strstr(at, "[:")) != NULL; at++) {
        uint32_t from, to, port;
        if (at[2] == ':') /* another member of the range */
            continue;
        assert_int_equal(sscanf(at, "[:%u, :%u, [::1, :%u,", &from, &to, &port), 3);
        assert_in_range(port, 7000, 7000 + NODES - 1);
        for (uint32_t slot = from; slot <= to; slot++)
            listed[slot]++;
    }
    for (uint32_t slot = 0; slot < SLOT_COUNT; slot++)
        assert_int_equal(listed[slot], 1);
    reply = small_cluster_ask(cluster, 1, "CLUSTER", "SHARDS", NULL);
    assert_non_null(strstr(reply, "port, :7004, ip, ::1, endpoint, ::1,"));
    reply = small_cluster_ask(cluster, 1, "CLUSTER", "NODES", NULL);
    assert_non_null(strstr(reply, " ::1:7001@0 myself,master - 0 0 0 connected "));
    assert_non_null(strstr(small_cluster_ask(cluster, 1, "INFO", NULL), "tcp_port:7001\r\n"));
    small_cluster_destroy(cluster);
}

static void what_a_node_holds_can_be_asked_for(void **state) {
    (void)state;
    struct small_cluster *cluster = create(small_pages);
    uint8_t met[KEYS] = {0};
    for (uint32_t node = 0; node < NODES; node++) {
        char size[16];
        (void)snprintf(size, sizeof size, ":%u", walk(cluster, node, "HELD", met));
        assert_string_equal(small_cluster_ask(cluster, node, "DBSIZE", "HELD", NULL), size);
    }
    for (uint32_t i = 0; i < KEYS; i++)
        assert_int_equal(met[i], i % 4 == 0 ? 1 : 3);
    small_cluster_destroy(cluster);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_client_that_asks_every_master_for_its_slots_meets_each_key_once),
        cmocka_unit_test(a_plain_client_sees_all_keys_beside_a_cluster_client_of_its_host),
        cmocka_unit_test(a_person_who_has_looked_at_the_slots_sees_all_keys),
        cmocka_unit_test(the_shares_follow_the_slots_and_old_slots_get_all_keys),
        cmocka_unit_test(the_masters_also_show_what_only_a_node_without_clients_stores),
        cmocka_unit_test(a_scan_of_a_share_begins_again_at_another_node),
        cmocka_unit_test(a_scan_of_a_share_begins_again_when_the_slots_have_changed),
        cmocka_unit_test(the_masters_are_those_that_live),
        cmocka_unit_test(each_slot_is_listed_once_with_addresses_that_clients_can_use),
        cmocka_unit_test(what_a_node_holds_can_be_asked_for),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
