/* What a disk concludes from the positions that its peers remember, and which ones they keep. */
#include "engine/node/replica/loss/log_positions.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

enum { DIRECTORY = 7, A = 100, B = 200, C = 300 };

static struct log_position at(uint64_t incarnation, uint64_t synced, uint64_t written) {
    return (struct log_position){DIRECTORY, incarnation, synced, written};
}

/* Life A ended at 50, and life B, the present one, has written up to 60. */
static enum log_verdict verdict_on(struct log_position told) {
    struct own_lives lives = {0};
    own_lives_begin(&lives, A, 10);
    own_lives_begin(&lives, B, 50);
    return own_lives_check(&lives, &told, 60);
}

static void a_disk_that_has_all_that_was_told_is_whole(void **state) {
    (void)state;
    assert_int_equal(verdict_on(at(A, 50, 50)), LOG_IS_WHOLE);
    assert_int_equal(verdict_on(at(B, 55, 60)), LOG_IS_WHOLE);
}

static void later_writes_do_not_hide_that_an_earlier_life_was_cut_short(void **state) {
    (void)state;
    assert_int_equal(verdict_on(at(A, 51, 51)), LOG_IS_ROLLED_BACK);
}

static void a_machine_that_goes_back_with_its_memory_is_rolled_back(void **state) {
    (void)state;
    assert_int_equal(verdict_on(at(B, 61, 61)), LOG_IS_ROLLED_BACK);
}

static void an_unknown_life_counts_only_if_it_has_written(void **state) {
    (void)state;
    assert_int_equal(verdict_on(at(A + 1, 0, 0)), LOG_IS_WHOLE);
    assert_int_equal(verdict_on(at(A + 1, 0, 20)), LOG_IS_ROLLED_BACK);
    assert_int_equal(verdict_on(at(C, 55, 55)), LOG_IS_ROLLED_BACK);
}

static void a_forgotten_life_counts_only_beyond_the_oldest_start(void **state) {
    (void)state;
    assert_int_equal(verdict_on(at(A - 1, 10, 15)), LOG_IS_WHOLE);
    assert_int_equal(verdict_on(at(A - 1, 11, 11)), LOG_IS_ROLLED_BACK);
}

static void lost_unsynced_writes_are_doubted_once_even_across_a_restart(void **state) {
    (void)state;
    struct own_lives lives = {0}, restarted;
    struct log_position told = at(A, 50, 52), further = at(A, 50, 53);
    struct buffer record = {0};
    own_lives_begin(&lives, A, 10);
    own_lives_begin(&lives, B, 50);
    assert_int_equal(own_lives_check(&lives, &told, 60), LOG_LACKS_UNSYNCED);
    own_lives_encode(&lives, &record);
    struct reader reader = reader_of(buffer_bytes(&record));
    own_lives_decode(&restarted, &reader);
    assert_true(reader_finished(&reader));
    own_lives_begin(&restarted, C, 60);
    assert_int_equal(own_lives_check(&restarted, &told, 60), LOG_IS_WHOLE);
    assert_int_equal(own_lives_check(&restarted, &further, 60), LOG_LACKS_UNSYNCED);
    buffer_deinit(&record);
}

static void only_the_service_of_lives_after_the_lost_one_counts(void **state) {
    (void)state;
    struct own_lives lives = {0}, restarted;
    struct buffer record = {0};
    own_lives_begin(&lives, A, 10);
    own_lives_begin(&lives, B, 50);
    lives.of[0].service = SERVED_WITH_OTHERS;
    lives.of[1].service = SERVED_ALONE;
    assert_int_equal(own_lives_service_after(&lives, A), SERVED_NOT);
    own_lives_encode(&lives, &record);
    struct reader reader = reader_of(buffer_bytes(&record));
    own_lives_decode(&restarted, &reader);
    assert_true(reader_finished(&reader));
    own_lives_begin(&restarted, C, 60);
    assert_int_equal(own_lives_service_after(&restarted, A - 1), SERVED_WITH_OTHERS);
    assert_int_equal(own_lives_service_after(&restarted, A), SERVED_ALONE);
    assert_int_equal(own_lives_service_after(&restarted, B), SERVED_NOT);
    buffer_deinit(&record);
}

static void no_number_of_honest_restarts_looks_like_a_rollback(void **state) {
    (void)state;
    struct own_lives lives = {0};
    for (uint64_t life = 1; life <= (uint64_t)3 * OWN_LIVES_MAX; life++) {
        own_lives_begin(&lives, life, 10 * life);
        for (uint64_t past = 1; past < life; past++) {
            struct log_position told = at(past, 10 * past + 10, 10 * past + 10);
            assert_int_equal(own_lives_check(&lives, &told, 10 * life), LOG_IS_WHOLE);
        }
    }
}

static bool keeps(const struct peer_positions *kept, struct log_position position) {
    struct peer_positions copy = *kept;
    return !peer_positions_merge(&copy, &position, true);
}

static void restarts_without_writes_push_no_position_out(void **state) {
    (void)state;
    struct peer_positions kept = {0};
    struct log_position written = at(A, 50, 52), earlier = at(A, 40, 40);
    assert_true(peer_positions_merge(&kept, &written, true));
    assert_false(peer_positions_merge(&kept, &earlier, false));
    for (uint64_t life = B; life < C; life++) {
        struct log_position idle = at(life, 0, 0);
        assert_true(peer_positions_merge(&kept, &idle, life % 2 == 0));
    }
    assert_int_equal(kept.count, PEER_POSITIONS_MAX);
    assert_true(keeps(&kept, written));
}

static void the_present_life_stays_although_its_clock_was_set_back(void **state) {
    (void)state;
    struct peer_positions kept = {0};
    struct log_position present = at(A, 5, 5);
    for (uint64_t life = B; life < C; life++) {
        struct log_position later = at(life, life, life);
        assert_true(peer_positions_merge(&kept, &later, false));
        assert_int_equal(peer_positions_merge(&kept, &present, true), life == B);
    }
    assert_true(log_position_is_of_life(&kept.of[0], &present));
    assert_true(keeps(&kept, at(C - 1, C - 1, C - 1)));
}

static void a_directory_that_was_only_met_gives_way_to_its_first_position(void **state) {
    (void)state;
    struct peer_positions kept = {0};
    struct log_position met = at(0, 0, 0), written = at(A, 5, 6);
    assert_true(peer_positions_merge(&kept, &met, true));
    assert_true(peer_positions_merge(&kept, &written, false));
    assert_false(peer_positions_merge(&kept, &met, true));
    assert_int_equal(kept.count, 1);
    assert_true(keeps(&kept, written));
}

static void a_position_that_is_cut_or_syncs_more_than_it_writes_is_refused(void **state) {
    (void)state;
    struct buffer bytes = {0};
    struct log_position position = at(A, 50, 52);
    log_position_encode(&position, &bytes);
    for (size_t size = 0; size <= bytes.size; size++) {
        struct reader reader = reader_of(bytes_of(bytes.data, size));
        struct log_position read = log_position_decode(&reader);
        assert_int_equal(reader_finished(&reader), size == bytes.size);
        assert_true(reader.failed || (read.synced == 50 && read.written == 52));
    }
    bytes.data[bytes.size - sizeof(uint32_t)] = 53;
    struct reader reader = reader_of(buffer_bytes(&bytes));
    (void)log_position_decode(&reader);
    assert_true(reader.failed);
    buffer_deinit(&bytes);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_disk_that_has_all_that_was_told_is_whole),
        cmocka_unit_test(later_writes_do_not_hide_that_an_earlier_life_was_cut_short),
        cmocka_unit_test(a_machine_that_goes_back_with_its_memory_is_rolled_back),
        cmocka_unit_test(an_unknown_life_counts_only_if_it_has_written),
        cmocka_unit_test(a_forgotten_life_counts_only_beyond_the_oldest_start),
        cmocka_unit_test(lost_unsynced_writes_are_doubted_once_even_across_a_restart),
        cmocka_unit_test(only_the_service_of_lives_after_the_lost_one_counts),
        cmocka_unit_test(no_number_of_honest_restarts_looks_like_a_rollback),
        cmocka_unit_test(restarts_without_writes_push_no_position_out),
        cmocka_unit_test(the_present_life_stays_although_its_clock_was_set_back),
        cmocka_unit_test(a_directory_that_was_only_met_gives_way_to_its_first_position),
        cmocka_unit_test(a_position_that_is_cut_or_syncs_more_than_it_writes_is_refused),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
