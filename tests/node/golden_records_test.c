/* A node's own records do not change unless their versions do. Each record has a function here
 * that gives the node fixed values and has it saved. */
#include "engine/data/node_record.h"
#include "engine/node/core/core.h"
#include "engine/node/lifecycle.h"
#include "engine/node/peers/peers.h"
#include "engine/node/replica/replica_state.h"
#include "engine/node/shape/shape.h"
#include "tests/node/support/whole/small_cluster.h"
#include "tests/support/golden.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

static void save_incarnation(struct node *node) {
    node->identity.incarnation = 0x1122334455;
    node->identity.is_valid = true;
    node->clock.floor.value = 0xb0;
    node->seals = (struct seals){.count = 1, .own = {{3, 4}}, .known = {{{1, 2}}}};
    assert_int_equal(node_start_save_life(node), STORE_OK);
}

static void save_map(struct node *node) {
    struct buffer problem = {0};
    node->members[0].client_address = node->members[0].address;
    struct map_contents first = *cluster_map_contents(shape_map(node, &problem));
    first.protocol = 5; /* as release 0.2 wrote it */
    struct cluster_map *map = cluster_map_make(&first, &problem);
    agreement_replace_first((struct agreement *)node->shape->agreement, map);
    cluster_map_destroy(map);
    shape_save_again(node);
    shape_settle(node);
}

static void save_cluster(struct node *node) {
    node->cluster_id =
        (struct cluster_id){.value = 0xc1c2c3c4c5c6c7c8, .proposed = 0xd0, .is_restored = true};
    cluster_id_stage(node);
}

static void save_addresses(struct node *node) {
    struct address_book *book = &node->shape->addresses;
    book->entries.items[0].correction = CORRECTION_BY_COMMAND;
    book->entries.items[0].corrected =
        (struct addresses){bytes_of_text("a:1"), bytes_of_text("b:2")};
    book->is_unsaved = true;
    address_book_stage(node);
}

static void save_layout(struct node *node) {
    node->replica->former.unsaved = true;
}

static void save_filed(struct node *node) {
    node->map = node->map_filed = 7;
    filing_stage(node);
}

static void save_held(struct node *node) {
    for (uint32_t i = 0; i < 8; i++)
        node->replica->trust.partitions[i].gap = (0x5a >> i & 1) != 0 ? TRUST_OK : TRUST_DAMAGED;
    node->replica->trust.unsaved = true;
}

static void save_horizon(struct node *node) {
    node->replica->horizon.promising.value = 0x9000;
    for (uint32_t i = 0; i < node->config.partition_count; i++)
        node->replica->horizon.known[i].value = i < 3 ? 0x7000 : 0x8000;
    node->replica->horizon.unsaved = true;
}

static void save_clock(struct node *node) {
    node->wall.milliseconds = 0x1000;
    node->clock.last = timestamp_of(node->wall, 64);
    node->replica->clock_lead = (struct clock_lead){.bound = timestamp_of(node->wall, 200)};
    clock_lead_note_stop(node);
}

static void save_converted(struct node *node) {
    node->replica->conversion.unsaved = true;
    conversion_settle(node);
}

static void save_protocol(struct node *node) {
    protocol_use(node, PROTOCOL_FIRST, 0);
    cluster_version_save(node);
}

static void save_intact(struct node *node) {
    node->identity.incarnation = 0x1122334455;
    node->replica->trust.may_have_lost_writes = true;
    node->replica->trust.peers[node->self] = (struct trust_peer){.was_met = true, .was_seen = true};
    node->replica->hint_doubts.loss.until.value = 0xb0;
    intact_note_stop(node);
}

static void save_ceiling(struct node *node) {
    node->replica->voting.acceptor.promises =
        (struct promises){.ceiling = {0xc0}, .blanket_of_absent = {0xb0}, .is_whole = true};
    node->replica->voting.acceptor.promises.non_votes.under.value = 0xc0;
    voting_save(node);
}

static void save_directories(struct node *node) {
    struct incomplete_ranges *incomplete = &node->replica->loss.incomplete;
    struct directory_record former = {.member = node->member_ids[0],
                                      .id = 0xd0,
                                      .generation = 3,
                                      .unlisted = bytes_of_text("\x05")};
    directories_deinit(&incomplete->directories);
    directories_take_own(&incomplete->directories, former.member, 0xd1);
    assert_true(directories_merge(&incomplete->directories, &former));
    directories_find(&incomplete->directories, former.member, former.id)->is_missed = true;
    incomplete_open(incomplete, 1, INCOMPLETE_OF_DIRECTORY, 1);
    incomplete_open(incomplete, 9, INCOMPLETE_ANY_KEY, 1);
}

static void save_positions(struct node *node) {
    struct rollback *rollback = &node->replica->rollback;
    rollback->lives = (struct own_lives){.count = 2, .of = {{0xa0, 0, 0x31}, {0xa1, 0x30, 0}}};
    node->replica->loss.peers.items[0].positions =
        (struct peer_positions){.count = 1, .of = {{0xd0, 0xb0, 0x40, 0x42}}};
    rollback->record = LIFE_IS_DURABLE;
    rollback_save_again(node);
}

static void save_aside(struct node *node) {
    node->replica->set_aside = (struct set_aside){.first = 0xa0, .next = 0xb0, .bytes = 0xc0};
    set_aside_save(node);
}

static void (*const SAVE[NODE_RECORD_COUNT])(struct node *) = {
    [NODE_RECORD_INCARNATION] = save_incarnation,
    [NODE_RECORD_MAP] = save_map,
    [NODE_RECORD_CLUSTER] = save_cluster,
    [NODE_RECORD_ADDRESSES] = save_addresses,
    [NODE_RECORD_LAYOUT] = save_layout,
    [NODE_RECORD_FILED] = save_filed,
    [NODE_RECORD_HELD] = save_held,
    [NODE_RECORD_HORIZON] = save_horizon,
    [NODE_RECORD_CONVERTED] = save_converted,
    [NODE_RECORD_CLOCK] = save_clock,
    [NODE_RECORD_PROTOCOL] = save_protocol,
    [NODE_RECORD_INTACT] = save_intact,
    [NODE_RECORD_CEILING] = save_ceiling,
    [NODE_RECORD_ASIDE] = save_aside,
    [NODE_RECORD_DIRECTORIES] = save_directories,
    [NODE_RECORD_POSITIONS] = save_positions,
};

static bool record_matches(enum node_record_kind kind) {
    struct small_cluster *cluster = small_cluster_running(1, 1, 1, 1, false);
    struct node *node = small_cluster_node(cluster, 0);
    struct effects effects = {0};
    struct buffer key = {0};
    struct bytes value;
    node->effects = &effects;
    SAVE[kind](node);
    assert_int_equal(replica_save_records(node), STORE_OK);
    node_record_key(kind, &key);
    assert_int_equal(store_get(node->store, buffer_bytes(&key), 1, &value, &effects), STORE_OK);
    assert_int_equal(node_record_decode(value).version, node_record_version(kind));
    bool matches = golden_matches(node_record_name(kind), node_record_version(kind), value);
    buffer_deinit(&key);
    effects_deinit(&effects);
    small_cluster_destroy(cluster);
    return matches;
}

static void every_record_has_the_bytes_of_its_version(void **state) {
    (void)state;
    bool all_match = true;
    for (enum node_record_kind kind = 0; kind < NODE_RECORD_COUNT; kind++) {
        if (kind == NODE_RECORD_DISKS) /* It is only read: see migration_test.c. */
            continue;
        if (SAVE[kind] == NULL)
            fail_msg("the record \"%s\" needs a row in SAVE", node_record_name(kind));
        else
            all_match &= record_matches(kind);
    }
    assert_true(all_match);
}

static void a_record_of_a_later_version_is_refused_by_name(void **state) {
    (void)state;
    static const uint8_t LATER[] = {255, 255, 255, 255, 255, 255, 255, 255, 200, 1, 2, 3};
    struct small_cluster *cluster = small_cluster_running(1, 1, 1, 1, false);
    small_cluster_put_entry(cluster, 0, bytes_of_text("mheld"), bytes_of(LATER, sizeof LATER));
    small_cluster_stop(cluster, 0);
    small_cluster_start(cluster, 0);
    small_cluster_run(cluster, duration_of_seconds(1));
    assert_string_equal(small_cluster_halt_reason(cluster, 0),
                        "the record \"held\" was written by a later version, in format 200");
    small_cluster_destroy(cluster);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(every_record_has_the_bytes_of_its_version),
        cmocka_unit_test(a_record_of_a_later_version_is_refused_by_name),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
