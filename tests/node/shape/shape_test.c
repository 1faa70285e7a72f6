/* What a client is told of a change of the map is true, also after a loss of power. */
#include "engine/cluster/agreement/agreement_message.h"
#include "engine/cluster/map/cluster_map_change.h"
#include "engine/node/core/core.h"
#include "engine/node/shape/shape.h"
#include "tests/node/support/whole/puppet.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

enum { NODES = 3 };

/* No two texts of a member are the same. */
static void with_places(struct node_config *config) {
    static const char *const TEXTS[NODES][4] = {{"n0:7000", "h0", "r0", "east"},
                                                {"n1:7000", "h1", "r1", "east"},
                                                {"n2:7000", "h2", "r2", "west"}};
    static struct member_config members[NODES];
    memcpy(members, config->members, sizeof members);
    for (uint32_t i = 0; i < NODES; i++) {
        members[i].client_address = bytes_of_text(TEXTS[i][0]);
        members[i].host = bytes_of_text(TEXTS[i][1]);
        members[i].rack = bytes_of_text(TEXTS[i][2]);
        members[i].datacentre = bytes_of_text(TEXTS[i][3]);
        members[i].weight = 2 + i;
    }
    config->members = members;
}

/* No disk syncs of itself. */
static struct small_cluster *create(void) {
    struct small_cluster_options options = {
        .nodes = NODES, .n = 3, .r = 2, .w = 2, .sync = STORE_SYNC_NEVER, .configure = with_places};
    struct small_cluster *cluster = small_cluster_create(&options);
    small_cluster_start_all(cluster);
    small_cluster_run(cluster, duration_of_seconds(3));
    return cluster;
}

static const struct cluster_map *map_of(struct small_cluster *cluster, uint32_t node) {
    struct buffer problem = {0};
    const struct cluster_map *map = shape_map(small_cluster_node(cluster, node), &problem);
    assert_non_null(map);
    return map;
}

/* Changes are told apart by the weight that they plan for a member. 0: nothing is planned. */
static uint32_t planned_weight(struct small_cluster *cluster, uint32_t node) {
    const struct map_contents *map = cluster_map_contents(map_of(cluster, node));
    return map->staged_count == 0 ? 0 : map->staged[0].member.weight;
}

static void send_map(struct small_cluster *cluster, uint32_t node, struct cluster_map *next) {
    assert_non_null(next);
    struct bytes words[] = {bytes_of_text("DMAP"), bytes_of_text("PROPOSE"),
                            cluster_map_bytes(next)};
    small_cluster_send_words(cluster, node, words, 3);
    cluster_map_destroy(next);
}

static void propose(struct small_cluster *cluster, uint32_t node, uint32_t weight) {
    struct buffer problem = {0};
    struct map_change change = {
        .kind = MAP_WEIGHT, .name = bytes_of_text("n1"), .member = {.weight = weight}};
    send_map(cluster, node, cluster_map_stage(map_of(cluster, node), &change, &problem));
    buffer_deinit(&problem);
}

static bool is_agreed(struct small_cluster *cluster, uint32_t node) {
    return strcmp(small_cluster_reply(cluster, node), "+OK") == 0;
}

static void the_first_map_says_of_each_member_what_the_files_say(void **state) {
    (void)state;
    struct small_cluster *cluster = create();
    const struct map_contents *map = cluster_map_contents(map_of(cluster, 0));
    assert_int_equal(map->member_count, NODES);
    for (uint32_t i = 0; i < NODES; i++) {
        const struct map_member *listed = &map->members[i];
        const struct member_config *filed = &small_cluster_node(cluster, 0)->members[i];
        assert_true(bytes_equal(listed->name, filed->name));
        assert_true(bytes_equal(listed->address, filed->address));
        assert_true(bytes_equal(listed->client_address, filed->client_address));
        assert_true(bytes_equal(listed->host, filed->host));
        assert_true(bytes_equal(listed->rack, filed->rack));
        assert_true(bytes_equal(listed->datacentre, filed->datacentre));
        assert_int_equal(listed->weight, filed->weight);
    }
    small_cluster_destroy(cluster);
}

static void asking_for_balance(struct node_config *config) {
    with_places(config);
    config->placement = FOUNDING_BALANCED;
}

/* As in a large cluster of an earlier release, the settings alone would not give the ring. */
static void the_first_map_keeps_the_stored_placement_over_a_restart(void **state) {
    (void)state;
    struct small_cluster *cluster = create();
    uint64_t digest = cluster_map_digest(map_of(cluster, 0));
    small_cluster_run(cluster, duration_of_seconds(1));
    small_cluster_stop(cluster, 0);
    small_cluster_configure(cluster, 0, asking_for_balance);
    small_cluster_start(cluster, 0);
    small_cluster_run(cluster, duration_of_seconds(3));
    assert_int_equal(cluster_map_digest(map_of(cluster, 0)), digest);
    small_cluster_destroy(cluster);
}

/* With each set of nodes whose disks write and never sync. The power fails with the answer, and the
 * node that gave it comes back alone. */
static void a_change_is_agreed_when_its_node_and_a_majority_have_it_on_disk(void **state) {
    (void)state;
    for (uint32_t i = 0; i < NODES << NODES; i++) {
        struct small_cluster *cluster = create();
        uint32_t asked = i % NODES, unsynced = i / NODES, syncing = 0;
        for (uint32_t node = 0; node < NODES; node++) {
            small_cluster_hold_syncs(cluster, node, (unsynced >> node & 1) != 0);
            syncing += (unsynced >> node & 1) == 0;
        }
        bool is_possible = (unsynced >> asked & 1) == 0 && syncing > NODES / 2;
        propose(cluster, asked, 7);
        assert_int_equal(is_agreed(cluster, asked), is_possible);
        for (uint32_t node = 0; node < NODES; node++) {
            assert_true(syncing > NODES / 2 || planned_weight(cluster, node) == 0);
            small_cluster_crash(cluster, node, LOSE_UNSYNCED);
        }
        small_cluster_start(cluster, asked);
        small_cluster_run(cluster, duration_of_seconds(1));
        assert_true(!is_possible || planned_weight(cluster, asked) == 7);
        small_cluster_destroy(cluster);
    }
}

/* The other two cease to sync after each number of events. The power fails with the answer, and
 * they come back without the node that gave it. */
static void the_voters_of_an_agreed_change_agree_on_no_other_after_a_loss_of_power(void **state) {
    (void)state;
    bool is_late = false;
    for (uint32_t events = 0; !is_late; events++) {
        struct small_cluster *cluster = create();
        propose(cluster, 0, 7);
        small_cluster_run_events(cluster, events);
        is_late = planned_weight(cluster, 0) != 0;
        for (uint32_t node = 1; node < NODES; node++)
            small_cluster_hold_syncs(cluster, node, true);
        bool was_agreed = is_agreed(cluster, 0);
        for (uint32_t node = 0; node < NODES; node++)
            small_cluster_crash(cluster, node, LOSE_UNSYNCED);
        for (uint32_t node = 1; node < NODES; node++) {
            small_cluster_hold_syncs(cluster, node, false);
            small_cluster_start(cluster, node);
        }
        small_cluster_run(cluster, duration_of_seconds(3));
        propose(cluster, 1, 8);
        (void)is_agreed(cluster, 1);
        assert_true(was_agreed ? planned_weight(cluster, 1) == 7 : !is_late);
        small_cluster_destroy(cluster);
    }
}

/* The second begins after each number of events of the first, until it would see the first one. */
static void of_two_changes_at_once_only_the_one_that_is_made_is_called_agreed(void **state) {
    (void)state;
    bool is_late = false;
    for (uint32_t events = 0; !is_late; events++) {
        struct small_cluster *cluster = create();
        propose(cluster, 0, 7);
        small_cluster_run_events(cluster, events);
        is_late = planned_weight(cluster, 1) != 0;
        if (!is_late) {
            propose(cluster, 1, 8);
            bool first = is_agreed(cluster, 0), second = is_agreed(cluster, 1);
            small_cluster_run(cluster, duration_of_seconds(3));
            assert_int_equal(first + second, 1);
            for (uint32_t node = 0; node < NODES; node++)
                assert_int_equal(planned_weight(cluster, node), first ? 7 : 8);
        }
        small_cluster_destroy(cluster);
    }
}

/* It proposes its new life in the place of the change, and the client has to ask again. */
static void a_node_that_lost_its_disk_calls_no_change_agreed_that_was_not_made(void **state) {
    (void)state;
    struct small_cluster *cluster = create();
    small_cluster_crash(cluster, 0, LOSE_DISK);
    small_cluster_start(cluster, 0);
    small_cluster_run(cluster, duration_of_seconds(5));
    for (uint32_t again = 0; again < 2; again++) {
        propose(cluster, 0, 7);
        assert_int_equal(is_agreed(cluster, 0), again);
        assert_int_equal(planned_weight(cluster, 0), again ? 7 : 0);
    }
    small_cluster_destroy(cluster);
}

/* The others would accept it, and then not listen when that node says that it is chosen. */
static void a_map_is_forced_only_through_a_node_that_it_keeps(void **state) {
    (void)state;
    struct small_cluster *cluster = create();
    struct buffer problem = {0};
    struct map_fate fates[NODES] = {0};
    for (uint32_t node = 0; node < NODES; node++) {
        const struct node *member = small_cluster_node(cluster, node);
        uint16_t place = cluster_map_find(map_of(cluster, node), member->member_ids[member->self]);
        fates[place] =
            (struct map_fate){.is_lost = node == 0, .life = agreement_life(node_agreement(member))};
    }
    send_map(cluster, 0, cluster_map_force(map_of(cluster, 0), fates, &problem));
    assert_non_null(strstr(small_cluster_reply(cluster, 0), "through a node that stays"));
    send_map(cluster, 1, cluster_map_force(map_of(cluster, 1), fates, &problem));
    assert_true(is_agreed(cluster, 1));
    assert_true(cluster_map_contents(map_of(cluster, 2))->version > MAP_FORCED_LEAP);
    small_cluster_destroy(cluster);
}

static bool never_welcome(struct puppet *puppet, const struct peer_message *asked,
                          struct peer_message *answer) {
    (void)puppet, (void)answer;
    return asked->kind != PEER_HELLO;
}

/* Only a WELCOME tells it that it has had another disk. A question on the member's own link may
 * overtake that. */
static void an_empty_node_takes_no_part_before_it_hears_whether_it_is_remembered(void **state) {
    (void)state;
    struct puppet puppet = {.twist = never_welcome};
    struct small_cluster *cluster =
        small_cluster_create(&(struct small_cluster_options){.nodes = 2, .n = 2, .r = 1, .w = 1});
    puppet_play(&puppet, cluster, 1);
    small_cluster_start(cluster, 0);
    small_cluster_run(cluster, duration_of_milliseconds(100));
    struct link_id link = puppet_dial(&puppet, 0);
    agreement_message_encode(&(struct agreement_message){.version = 2, .digest = 1},
                             &puppet.payload);
    puppet_says(
        &puppet, 0, link,
        &(struct peer_message){.kind = PEER_MAP_KNOWN, .payload = buffer_bytes(&puppet.payload)});
    small_cluster_run(cluster, duration_of_milliseconds(100));
    assert_true(small_cluster_is_open(cluster, 0, link));
    assert_null(node_agreement(small_cluster_node(cluster, 0)));
    puppet_end(&puppet);
    small_cluster_destroy(cluster);
}

static bool refuse_updates(struct puppet *puppet, const struct peer_message *asked,
                           struct peer_message *answer) {
    (void)puppet;
    if (asked->kind == PEER_UPDATE)
        answer->status = PEER_OTHER_MAP;
    return true;
}

static bool count_maps(void *context, struct link_id link, struct bytes bytes) {
    (void)link;
    struct peer_message message;
    for (size_t used; peer_message_decode(bytes, &used, &message) == PEER_FRAME_OK;
         bytes = bytes_slice(bytes, used, bytes.size - used))
        *(uint64_t *)context += message.kind == PEER_MAP_TOLD;
    return true;
}

/* An earlier refusal may have been another owner's, or for another map. */
static void each_owner_that_refuses_an_update_for_its_map_is_given_the_map(void **state) {
    (void)state;
    struct puppet puppet = {.twist = refuse_updates};
    struct small_cluster *cluster = create();
    propose(cluster, 0, 7);
    assert_true(is_agreed(cluster, 0));
    char key[] = "a";
    while (small_cluster_owner(cluster, key, 0) != 2)
        key[0]++;
    small_cluster_stop(cluster, 2);
    puppet_play(&puppet, cluster, 2);
    small_cluster_run(cluster, duration_of_seconds(3));
    (void)puppet_dial(&puppet, 0);
    small_cluster_run(cluster, duration_of_milliseconds(100));
    uint64_t maps = 0;
    small_cluster_listen(cluster, count_maps, &maps);
    small_cluster_send(cluster, 0, "INCR", key, NULL);
    small_cluster_run(cluster, duration_of_milliseconds(1));
    assert_true(puppet.heard[PEER_UPDATE] > 1);
    assert_int_equal(maps, puppet.heard[PEER_UPDATE]);
    puppet_end(&puppet);
    small_cluster_destroy(cluster);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_first_map_says_of_each_member_what_the_files_say),
        cmocka_unit_test(the_first_map_keeps_the_stored_placement_over_a_restart),
        cmocka_unit_test(a_change_is_agreed_when_its_node_and_a_majority_have_it_on_disk),
        cmocka_unit_test(the_voters_of_an_agreed_change_agree_on_no_other_after_a_loss_of_power),
        cmocka_unit_test(of_two_changes_at_once_only_the_one_that_is_made_is_called_agreed),
        cmocka_unit_test(a_node_that_lost_its_disk_calls_no_change_agreed_that_was_not_made),
        cmocka_unit_test(a_map_is_forced_only_through_a_node_that_it_keeps),
        cmocka_unit_test(an_empty_node_takes_no_part_before_it_hears_whether_it_is_remembered),
        cmocka_unit_test(each_owner_that_refuses_an_update_for_its_map_is_given_the_map),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
