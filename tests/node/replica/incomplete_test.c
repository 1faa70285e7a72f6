/* The quorum rule of incomplete.h for every n, w and set of intact replicas, and its bytes. */
#include "engine/base/bits.h"
#include "engine/node/replica/loss/incomplete.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

enum { N_MAX = 6, SELF = 1, PEER = 2, DIRECTORY = 7 };

static struct incomplete_ranges incomplete_of(uint64_t member, bool is_incomplete) {
    struct incomplete_ranges incomplete;
    incomplete_init(&incomplete, 1);
    incomplete_take_keyspaces(&incomplete, &(struct key_scope){0}, 1);
    directories_take_own(&incomplete.directories, member, DIRECTORY);
    if (is_incomplete)
        incomplete_open(&incomplete, 0, INCOMPLETE_ANY_KEY, 1);
    return incomplete;
}

static struct statement statement_of_peer(bool is_incomplete, struct buffer *bytes) {
    struct incomplete_ranges incomplete = incomplete_of(PEER, is_incomplete);
    struct statement told = {.member = PEER, .is_aware = true};
    statement_encode(&incomplete, (struct own_damage){0}, 0, true, bytes);
    assert_true(statement_decode(buffer_bytes(bytes), &told));
    incomplete_deinit(&incomplete);
    return told;
}

/* With w = 1, the manual reports a loss from the second disk on. */
static bool may_lose_a_write(uint32_t n, uint32_t w, uint32_t intact) {
    for (uint32_t quorum = 1; quorum < 1U << n; quorum++) {
        if (bits_count(quorum) == (w == 1 && n > 1 ? 2 : w) && (quorum & intact) == 0)
            return true;
    }
    return false;
}

static void try_quorum(uint32_t n, uint32_t w, uint32_t intact, const struct statement said[2]) {
    struct incomplete_ranges incomplete = incomplete_of(SELF, true);
    struct partition_view view = {.keyspaces = {{{{(1U << n) - 1, w}}, .is_replica = true}},
                                  .given_up = ~intact & 2,
                                  .is_compared = true};
    for (uint32_t place = 1; place < n; place++)
        view.peers[place] = &said[intact >> place & 1];
    bool is_lost = may_lose_a_write(n, w, intact);
    assert_int_equal(incomplete_review(&incomplete, &view), !is_lost);
    if (!is_lost)
        incomplete_accept(&incomplete, 0, ~0U);
    assert_int_equal(incomplete.count, 1);
    for (uint32_t place = 1; place < n; place++)
        incomplete_note_session(&incomplete, &view, place, view.peers[place]);
    assert_false(incomplete_review(&incomplete, &view));
    assert_int_equal(incomplete.count, is_lost);
    assert_int_equal(incomplete.reported, is_lost);
    incomplete_accept(&incomplete, 0, ~0U);
    assert_int_equal(incomplete.count + incomplete.reported, 0);
    incomplete_check(&incomplete);
    incomplete_deinit(&incomplete);
}

static void an_incomplete_range_closes_only_by_its_quorum_or_by_the_operator(void **state) {
    (void)state;
    struct buffer damaged = {0}, whole = {0};
    struct statement said[] = {statement_of_peer(true, &damaged), statement_of_peer(false, &whole)};
    for (uint32_t n = 1; n <= N_MAX; n++) {
        for (uint32_t w = 1; w <= n; w++) {
            for (uint32_t intact = 0; intact < 1U << n; intact += 2)
                try_quorum(n, w, intact, said);
        }
    }
    buffer_deinit(&damaged);
    buffer_deinit(&whole);
}

static void local_quorums_are_lost_only_within_a_data_centre(void **state) {
    (void)state;
    enum { EAST = 007, WEST = 070 };
    struct buffer damaged = {0}, whole = {0};
    struct statement said[] = {statement_of_peer(true, &damaged), statement_of_peer(false, &whole)};
    for (uint32_t intact = 0; intact <= (EAST | WEST); intact += 2) {
        struct incomplete_ranges incomplete = incomplete_of(SELF, true);
        struct partition_view view = {.keyspaces = {{{{EAST | WEST, 2, true}}, .is_replica = true}},
                                      .centres = {EAST, EAST, EAST, WEST, WEST, WEST},
                                      .is_compared = true};
        for (uint32_t place = 1; place < N_MAX; place++)
            view.peers[place] = &said[intact >> place & 1];
        (void)incomplete_review(&incomplete, &view);
        assert_int_equal(incomplete.reported,
                         bits_count(intact & EAST) < 2 || bits_count(intact & WEST) < 2);
        incomplete_deinit(&incomplete);
    }
    buffer_deinit(&damaged);
    buffer_deinit(&whole);
}

static void writes_by_an_old_map_stay_reported_on_a_node_that_is_no_replica(void **state) {
    (void)state;
    const struct partition_view view = {.is_compared = true, .has_newest_map = true};
    struct incomplete_ranges incomplete = incomplete_of(SELF, false), restarted;
    struct buffer record = {0};
    assert_false(incomplete_diverge(&incomplete, SERVED_WITH_OTHERS));
    incomplete.of[0].astray[SERVED_WITH_OTHERS] = 1;
    assert_false(incomplete_diverge(&incomplete, SERVED_ALONE));
    assert_true(incomplete_diverge(&incomplete, SERVED_WITH_OTHERS));
    incomplete_encode(&incomplete, &record);
    incomplete_init(&restarted, 1);
    incomplete_take_keyspaces(&restarted, &(struct key_scope){0}, 1);
    struct reader reader = reader_of(buffer_bytes(&record));
    incomplete_decode(&restarted, SELF, &reader);
    assert_false(reader.failed);
    assert_false(incomplete_review(&restarted, &view));
    assert_int_equal(restarted.reported, 1);
    incomplete_accept(&restarted, 0, ~0U);
    assert_int_equal(restarted.open, 0);
    incomplete_deinit(&incomplete);
    incomplete_deinit(&restarted);
    buffer_deinit(&record);
}

static void a_missed_move_outlasts_a_restart_only_while_members_are_unheard(void **state) {
    (void)state;
    for (int may_diverge = 0; may_diverge < 2; may_diverge++) {
        struct incomplete_ranges incomplete = incomplete_of(SELF, false), restarted;
        struct buffer record = {0};
        incomplete.of[0].astray[SERVED_WITH_OTHERS] = 1;
        incomplete.may_diverge = may_diverge;
        incomplete.old_after = 7;
        incomplete_encode(&incomplete, &record);
        incomplete_init(&restarted, 1);
        incomplete_take_keyspaces(&restarted, &(struct key_scope){0}, 1);
        struct reader reader = reader_of(buffer_bytes(&record));
        incomplete_decode(&restarted, SELF, &reader);
        assert_false(reader.failed);
        assert_int_equal(restarted.old_after, may_diverge ? 7 : 0);
        assert_false(incomplete_diverge(&restarted, SERVED_ALONE));
        assert_int_equal(incomplete_diverge(&restarted, SERVED_WITH_OTHERS), may_diverge);
        incomplete_deinit(&incomplete);
        incomplete_deinit(&restarted);
        buffer_deinit(&record);
    }
}

static void keys_keep_their_incomplete_range_when_a_restart_brings_other_keyspaces(void **state) {
    (void)state;
    struct key_scope before[] = {{.prefix = bytes_of_text("a")}, {.prefix = {0}}};
    struct key_scope after[] = {{.prefix = bytes_of_text("ab")},
                                {.prefix = bytes_of_text("b")},
                                before[0],
                                {.prefix = {0}}};
    struct incomplete_ranges incomplete = incomplete_of(SELF, false), restarted;
    struct buffer record = {0};
    incomplete_take_keyspaces(&incomplete, before, 2);
    incomplete_open(&incomplete, 0, INCOMPLETE_ANY_KEY, 1);
    incomplete_encode(&incomplete, &record);
    incomplete_init(&restarted, 1);
    incomplete_take_keyspaces(&restarted, after, 4);
    struct reader reader = reader_of(buffer_bytes(&record));
    incomplete_decode(&restarted, SELF, &reader);
    assert_false(reader.failed);
    assert_int_equal(incomplete_in(&restarted, 0), 1U << 0 | 1U << 2);
    incomplete_deinit(&incomplete);
    incomplete_deinit(&restarted);
    buffer_deinit(&record);
}

static void an_incomplete_range_outlasts_a_map_that_may_be_old(void **state) {
    (void)state;
    struct incomplete_ranges incomplete = incomplete_of(SELF, true);
    (void)incomplete_review(&incomplete, &(struct partition_view){.is_compared = true});
    assert_int_equal(incomplete.open, 1);
    (void)incomplete_review(&incomplete, &(struct partition_view){.has_newest_map = true});
    assert_int_equal(incomplete.open, 0);
    incomplete_deinit(&incomplete);
}

static void records_of_a_removed_member_void_no_session(void **state) {
    (void)state;
    struct buffer bytes = {0};
    struct incomplete_ranges incomplete = incomplete_of(SELF, true);
    struct statement told = statement_of_peer(false, &bytes);
    struct partition_view view = {
        .keyspaces = {{{{3, 2}}, .is_replica = true}}, .peers = {NULL, &told}, .is_compared = true};
    incomplete_note_session(&incomplete, &view, 1, &told);
    told.member = PEER + 1; /* So its only record is about a member that this node does not know. */
    assert_false(incomplete_hear(&incomplete, &told, 0));
    assert_false(incomplete_review(&incomplete, &view));
    assert_int_equal(incomplete.count, 0);
    incomplete_deinit(&incomplete);
    buffer_deinit(&bytes);
}

static void a_statement_that_ends_within_a_field_is_refused(void **state) {
    (void)state;
    struct buffer bytes = {0};
    struct statement whole = statement_of_peer(true, &bytes), told;
    for (size_t size = 0; size < bytes.size; size++)
        assert_int_equal(statement_decode((struct bytes){bytes.data, size}, &told),
                         size == bytes.size - whole.records.size);
    buffer_deinit(&bytes);
}

static void a_member_keeps_a_bounded_number_of_records(void **state) {
    (void)state;
    struct incomplete_ranges incomplete = incomplete_of(SELF, false);
    uint32_t count, last = 2 * DIRECTORIES_PER_MEMBER;
    for (uint64_t id = 1; id <= last; id++)
        assert_true(directories_merge(
            &incomplete.directories,
            &(struct directory_record){.member = PEER, .id = DIRECTORY + id, .generation = id}));
    const struct directory *kept = directories_of(&incomplete.directories, PEER, &count);
    assert_int_equal(count, DIRECTORIES_PER_MEMBER);
    assert_int_equal(kept[0].generation, last - count + 1);
    incomplete_deinit(&incomplete);
}

static void a_new_report_can_wait_but_one_that_was_made_stays(void **state) {
    (void)state;
    struct buffer bytes = {0};
    struct statement damaged = statement_of_peer(true, &bytes);
    struct incomplete_ranges incomplete = incomplete_of(SELF, true);
    struct partition_view view = {.keyspaces = {{{{3, 2}}, .is_replica = true}},
                                  .peers = {[1] = &damaged},
                                  .withheld = 1,
                                  .is_compared = true};
    (void)incomplete_review(&incomplete, &view);
    assert_int_equal(incomplete.reported, 0);
    view.withheld = 0;
    (void)incomplete_review(&incomplete, &view);
    assert_int_equal(incomplete.reported, 1);
    view.withheld = 1;
    (void)incomplete_review(&incomplete, &view);
    assert_int_equal(incomplete.reported, 1);
    incomplete_deinit(&incomplete);
    buffer_deinit(&bytes);
}

static void a_restored_directory_lacks_what_a_later_one_has_written(void **state) {
    (void)state;
    struct incomplete_ranges restored = incomplete_of(SELF, false),
                             peer = incomplete_of(PEER, false);
    struct directory_record later = {.member = SELF, .id = DIRECTORY + 2, .generation = 1};
    struct buffer bytes = {0};
    struct statement told = {.member = PEER};
    incomplete_begin_restored(&restored, DIRECTORY + 1);
    assert_int_equal(restored.of[0].open[INCOMPLETE_OF_DIRECTORY], 0);
    assert_true(directories_merge(&peer.directories, &later));
    statement_encode(&peer, (struct own_damage){0}, 0, true, &bytes);
    assert_true(statement_decode(buffer_bytes(&bytes), &told));
    assert_true(incomplete_hear(&restored, &told, 0));
    assert_int_equal(restored.of[0].open[INCOMPLETE_OF_DIRECTORY], 1);
    incomplete_deinit(&restored);
    incomplete_deinit(&peer);
    buffer_deinit(&bytes);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(an_incomplete_range_closes_only_by_its_quorum_or_by_the_operator),
        cmocka_unit_test(local_quorums_are_lost_only_within_a_data_centre),
        cmocka_unit_test(writes_by_an_old_map_stay_reported_on_a_node_that_is_no_replica),
        cmocka_unit_test(a_missed_move_outlasts_a_restart_only_while_members_are_unheard),
        cmocka_unit_test(keys_keep_their_incomplete_range_when_a_restart_brings_other_keyspaces),
        cmocka_unit_test(an_incomplete_range_outlasts_a_map_that_may_be_old),
        cmocka_unit_test(records_of_a_removed_member_void_no_session),
        cmocka_unit_test(a_statement_that_ends_within_a_field_is_refused),
        cmocka_unit_test(a_member_keeps_a_bounded_number_of_records),
        cmocka_unit_test(a_new_report_can_wait_but_one_that_was_made_stays),
        cmocka_unit_test(a_restored_directory_lacks_what_a_later_one_has_written),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
