/* The quorum rule of holes.h for every n, w and set of intact replicas, and its bytes. */
#include "engine/base/bits.h"
#include "engine/node/replica/loss/holes.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

enum { N_MAX = 6, SELF = 1, PEER = 2, DIRECTORY = 7 };

static struct holes holes_of(uint64_t member, bool has_hole) {
    struct holes holes;
    holes_init(&holes, 1);
    holes_take_keyspaces(&holes, &(struct key_scope){0}, 1);
    directories_take_own(&holes.directories, member, DIRECTORY);
    if (has_hole)
        holes_open(&holes, 0, HOLE_WHOLE, 1);
    return holes;
}

static struct statement statement_of_peer(bool has_hole, struct buffer *bytes) {
    struct holes holes = holes_of(PEER, has_hole);
    struct statement told = {.member = PEER, .is_aware = true};
    statement_encode(&holes, (struct own_damage){0}, 0, true, bytes);
    assert_true(statement_decode(buffer_bytes(bytes), &told));
    holes_deinit(&holes);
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
    struct holes holes = holes_of(SELF, true);
    struct partition_view view = {.keyspaces = {{{{(1U << n) - 1, w}}, .is_replica = true}},
                                  .given_up = ~intact & 2,
                                  .is_compared = true};
    for (uint32_t place = 1; place < n; place++)
        view.peers[place] = &said[intact >> place & 1];
    bool is_lost = may_lose_a_write(n, w, intact);
    assert_int_equal(holes_review(&holes, &view), !is_lost);
    if (!is_lost)
        holes_accept(&holes, 0, ~0U);
    assert_int_equal(holes.count, 1);
    for (uint32_t place = 1; place < n; place++)
        holes_note_session(&holes, &view, place, view.peers[place]);
    assert_false(holes_review(&holes, &view));
    assert_int_equal(holes.count, is_lost);
    assert_int_equal(holes.reported, is_lost);
    holes_accept(&holes, 0, ~0U);
    assert_int_equal(holes.count + holes.reported, 0);
    holes_check(&holes);
    holes_deinit(&holes);
}

static void a_hole_closes_only_by_its_quorum_or_by_the_operator(void **state) {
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
        struct holes holes = holes_of(SELF, true);
        struct partition_view view = {.keyspaces = {{{{EAST | WEST, 2, true}}, .is_replica = true}},
                                      .centres = {EAST, EAST, EAST, WEST, WEST, WEST},
                                      .is_compared = true};
        for (uint32_t place = 1; place < N_MAX; place++)
            view.peers[place] = &said[intact >> place & 1];
        (void)holes_review(&holes, &view);
        assert_int_equal(holes.reported,
                         bits_count(intact & EAST) < 2 || bits_count(intact & WEST) < 2);
        holes_deinit(&holes);
    }
    buffer_deinit(&damaged);
    buffer_deinit(&whole);
}

static void writes_by_an_old_map_stay_reported_on_a_node_that_is_no_replica(void **state) {
    (void)state;
    const struct partition_view view = {.is_compared = true, .has_newest_map = true};
    struct holes holes = holes_of(SELF, false), restarted;
    struct buffer record = {0};
    assert_false(holes_diverge(&holes, SERVED_WITH_OTHERS));
    holes.of[0].astray[SERVED_WITH_OTHERS] = 1;
    assert_false(holes_diverge(&holes, SERVED_ALONE));
    assert_true(holes_diverge(&holes, SERVED_WITH_OTHERS));
    holes_encode(&holes, &record);
    holes_init(&restarted, 1);
    holes_take_keyspaces(&restarted, &(struct key_scope){0}, 1);
    struct reader reader = reader_of(buffer_bytes(&record));
    holes_decode(&restarted, SELF, &reader);
    assert_false(reader.failed);
    assert_false(holes_review(&restarted, &view));
    assert_int_equal(restarted.reported, 1);
    holes_accept(&restarted, 0, ~0U);
    assert_int_equal(restarted.open, 0);
    holes_deinit(&holes);
    holes_deinit(&restarted);
    buffer_deinit(&record);
}

static void a_missed_move_outlasts_a_restart_only_while_members_are_unheard(void **state) {
    (void)state;
    for (int may_diverge = 0; may_diverge < 2; may_diverge++) {
        struct holes holes = holes_of(SELF, false), restarted;
        struct buffer record = {0};
        holes.of[0].astray[SERVED_WITH_OTHERS] = 1;
        holes.may_diverge = may_diverge;
        holes.old_after = 7;
        holes_encode(&holes, &record);
        holes_init(&restarted, 1);
        holes_take_keyspaces(&restarted, &(struct key_scope){0}, 1);
        struct reader reader = reader_of(buffer_bytes(&record));
        holes_decode(&restarted, SELF, &reader);
        assert_false(reader.failed);
        assert_int_equal(restarted.old_after, may_diverge ? 7 : 0);
        assert_false(holes_diverge(&restarted, SERVED_ALONE));
        assert_int_equal(holes_diverge(&restarted, SERVED_WITH_OTHERS), may_diverge);
        holes_deinit(&holes);
        holes_deinit(&restarted);
        buffer_deinit(&record);
    }
}

static void keys_keep_their_hole_when_a_restart_brings_other_keyspaces(void **state) {
    (void)state;
    struct key_scope before[] = {{.prefix = bytes_of_text("a")}, {.prefix = {0}}};
    struct key_scope after[] = {{.prefix = bytes_of_text("ab")},
                                {.prefix = bytes_of_text("b")},
                                before[0],
                                {.prefix = {0}}};
    struct holes holes = holes_of(SELF, false), restarted;
    struct buffer record = {0};
    holes_take_keyspaces(&holes, before, 2);
    holes_open(&holes, 0, HOLE_WHOLE, 1);
    holes_encode(&holes, &record);
    holes_init(&restarted, 1);
    holes_take_keyspaces(&restarted, after, 4);
    struct reader reader = reader_of(buffer_bytes(&record));
    holes_decode(&restarted, SELF, &reader);
    assert_false(reader.failed);
    assert_int_equal(holes_in(&restarted, 0), 1U << 0 | 1U << 2);
    holes_deinit(&holes);
    holes_deinit(&restarted);
    buffer_deinit(&record);
}

static void a_hole_outlasts_a_map_that_may_be_old(void **state) {
    (void)state;
    struct holes holes = holes_of(SELF, true);
    (void)holes_review(&holes, &(struct partition_view){.is_compared = true});
    assert_int_equal(holes.open, 1);
    (void)holes_review(&holes, &(struct partition_view){.has_newest_map = true});
    assert_int_equal(holes.open, 0);
    holes_deinit(&holes);
}

static void notes_about_a_removed_member_void_no_session(void **state) {
    (void)state;
    struct buffer bytes = {0};
    struct holes holes = holes_of(SELF, true);
    struct statement told = statement_of_peer(false, &bytes);
    struct partition_view view = {
        .keyspaces = {{{{3, 2}}, .is_replica = true}}, .peers = {NULL, &told}, .is_compared = true};
    holes_note_session(&holes, &view, 1, &told);
    told.member = PEER + 1; /* So its only note is about a member that this node does not know. */
    assert_false(holes_hear(&holes, &told, 0));
    assert_false(holes_review(&holes, &view));
    assert_int_equal(holes.count, 0);
    holes_deinit(&holes);
    buffer_deinit(&bytes);
}

static void a_statement_that_ends_within_a_field_is_refused(void **state) {
    (void)state;
    struct buffer bytes = {0};
    struct statement whole = statement_of_peer(true, &bytes), told;
    for (size_t size = 0; size < bytes.size; size++)
        assert_int_equal(statement_decode((struct bytes){bytes.data, size}, &told),
                         size == bytes.size - whole.notes.size);
    buffer_deinit(&bytes);
}

static void a_member_keeps_a_bounded_number_of_notes(void **state) {
    (void)state;
    struct holes holes = holes_of(SELF, false);
    uint32_t count, last = 2 * DIRECTORIES_PER_MEMBER;
    for (uint64_t id = 1; id <= last; id++)
        assert_true(directories_merge(
            &holes.directories,
            &(struct directory_note){.member = PEER, .id = DIRECTORY + id, .generation = id}));
    const struct directory *kept = directories_of(&holes.directories, PEER, &count);
    assert_int_equal(count, DIRECTORIES_PER_MEMBER);
    assert_int_equal(kept[0].generation, last - count + 1);
    holes_deinit(&holes);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_hole_closes_only_by_its_quorum_or_by_the_operator),
        cmocka_unit_test(local_quorums_are_lost_only_within_a_data_centre),
        cmocka_unit_test(writes_by_an_old_map_stay_reported_on_a_node_that_is_no_replica),
        cmocka_unit_test(a_missed_move_outlasts_a_restart_only_while_members_are_unheard),
        cmocka_unit_test(keys_keep_their_hole_when_a_restart_brings_other_keyspaces),
        cmocka_unit_test(a_hole_outlasts_a_map_that_may_be_old),
        cmocka_unit_test(notes_about_a_removed_member_void_no_session),
        cmocka_unit_test(a_statement_that_ends_within_a_field_is_refused),
        cmocka_unit_test(a_member_keeps_a_bounded_number_of_notes),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
