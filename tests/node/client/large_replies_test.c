/* On nodes with little memory, large replies to clients and to peers follow each other. */
#include "engine/base/text.h"
#include "engine/node/core/core.h"
#include "engine/node/peers/peers.h"
#include "tests/node/support/whole/little_memory.h"
#include "tests/node/support/whole/small_cluster.h"

#include <setjmp.h>
#include <stdarg.h>
/* cmocka wants these before it. */
#include <cmocka.h>

/* --- half-gathered replies -------------------------------------------------------------------- */

static bool take_nothing(void *context, struct link_id link, struct bytes bytes) {
    (void)context, (void)link, (void)bytes;
    return false;
}

static void note_most_replies(void *context, struct node *node) {
    uint64_t *most = context;
    if (node->budget.replies > *most)
        *most = node->budget.replies;
}

static void clients_that_take_nothing_get_one_large_reply_at_a_time(void **state) {
    (void)state;
    struct small_cluster_options options = {
        .nodes = 3, .n = 3, .r = 2, .w = 2, .configure = little_memory_configure};
    struct small_cluster *cluster = small_cluster_create(&options);
    small_cluster_start_all(cluster);
    little_memory_fill(cluster);
    uint64_t most = 0;
    small_cluster_listen(cluster, take_nothing, NULL);
    small_cluster_watch(cluster, note_most_replies, &most);
    for (uint32_t i = 0; i < 100; i++)
        small_cluster_send_raw(
            cluster, 0, small_cluster_open(cluster, 0, LINK_CLIENT),
            bytes_of_text("MGET big:0 big:1 big:2 big:3 big:4 big:5 big:6 big:7\r\n"));
    small_cluster_run(cluster, duration_of_seconds(25));
    assert_in_range(most, MEMORY / BUDGET_PARTS, MEMORY / BUDGET_PARTS + 16 * VALUE_MAX);
    small_cluster_destroy(cluster);
}

enum { LATE = 30 };

struct latecomers {
    struct link_id links[LATE];
    size_t heard[LATE];
};

static bool take_later(void *context, struct link_id link, struct bytes bytes) {
    struct latecomers *late = context;
    for (uint32_t i = 0; i < LATE; i++)
        late->heard[i] += late->links[i].value == link.value ? bytes.size : 0;
    return false;
}

static bool all_have(const struct latecomers *late, size_t bytes) {
    uint32_t i = 0;
    while (i < LATE && late->heard[i] > bytes)
        i++;
    return i == LATE;
}

/* The last of them waits for three seconds. */
static void be_patient(struct node_config *config) {
    little_memory_configure(config);
    config->request_timeout = duration_of_seconds(8);
}

/* Their replies together are many times what the node may keep, and each is gathered from parts. */
static void clients_that_take_their_replies_late_get_all_of_them(void **state) {
    (void)state;
    struct small_cluster_options options = {
        .nodes = 3, .n = 3, .r = 2, .w = 2, .configure = be_patient};
    struct small_cluster *cluster = small_cluster_create(&options);
    struct latecomers late = {0};
    small_cluster_start_all(cluster);
    little_memory_fill(cluster);
    small_cluster_listen(cluster, take_later, &late);
    for (uint32_t i = 0; i < LATE; i++) {
        late.links[i] = small_cluster_open(cluster, 0, LINK_CLIENT);
        small_cluster_send_raw(
            cluster, 0, late.links[i],
            bytes_of_text("MGET big:0 big:1 big:2 big:3 big:4 big:5 big:6 big:7\r\n"));
    }
    for (uint32_t i = 0; i < 300 && !all_have(&late, 8 * (VALUE_MAX - 1)); i++) {
        small_cluster_run(cluster, duration_of_milliseconds(100));
        for (uint32_t j = 0; j < LATE; j++)
            small_cluster_drain(cluster, 0, late.links[j]);
    }
    assert_true(all_have(&late, 8 * (VALUE_MAX - 1)));
    small_cluster_destroy(cluster);
}

/* --- large answers between nodes -------------------------------------------------------------- */

static void note_most_for_peers(void *context, struct node *node) {
    uint64_t *most = context;
    if (node->budget.peers > *most)
        *most = node->budget.peers;
}

/* What a replica sends at once, small answers and life signs must wait for. The coordinator has no
 * copy, or it would ask only for digests. */
static void large_answers_to_a_peer_follow_each_other(void **state) {
    (void)state;
    struct small_cluster_options options = {.nodes = 4, .n = 3, .r = 2, .w = 3};
    struct small_cluster *cluster = small_cluster_create(&options);
    small_cluster_start_all(cluster);
    little_memory_fill(cluster);
    uint64_t most = 0;
    small_cluster_watch(cluster, note_most_for_peers, &most);
    struct buffer gets = {0};
    for (uint32_t i = 0; i < 200; i++)
        text_append(&gets, "GET big:3\r\n");
    uint32_t node = small_cluster_owner(cluster, "big:3", 3);
    struct link_id link = small_cluster_open(cluster, node, LINK_CLIENT);
    small_cluster_send_raw(cluster, node, link, buffer_bytes(&gets));
    small_cluster_run(cluster, duration_of_seconds(5));
    assert_in_range(most, VALUE_MAX, PEER_BEFORE_LARGE_MAX + 2 * VALUE_MAX);
    assert_int_equal(small_cluster_figures(cluster, node).reads, 200);
    buffer_deinit(&gets);
    small_cluster_destroy(cluster);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(clients_that_take_their_replies_late_get_all_of_them),
        cmocka_unit_test(clients_that_take_nothing_get_one_large_reply_at_a_time),
        cmocka_unit_test(large_answers_to_a_peer_follow_each_other),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
