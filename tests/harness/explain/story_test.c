/* Stories of recordings that are told by hand. */
#include "harness/explain/page.h"
#include "harness/explain/story.h"
#include "tests/harness/support/recorded_history.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

#include <cmocka.h>

struct told {
    struct recorded recorded;
    struct recording recording;
    struct buffer text;
};

static void begin(struct told *told) {
    *told = (struct told){0};
    recorded_begin(&told->recorded, RECORDED_PLAIN);
    told->recording.history = told->recorded.history;
    told->recording.scenario = told->recorded.scenario;
}

static void end(struct told *told) {
    buffer_deinit(&told->text);
    recording_deinit(&told->recording);
    recorded_end(&told->recorded);
}

static void add_several(struct told *told, uint64_t milliseconds, enum fact_kind kind,
                        uint32_t host, uint32_t key, const uint32_t *ids, uint32_t count) {
    struct fact fact = {.at = milliseconds * 1000000,
                        .until = NOT_YET,
                        .kind = kind,
                        .host = host,
                        .other = HOST_NONE,
                        .key = key,
                        .text = ""};
    recording_add_about(&told->recording, &fact, ids, count);
}

static void add(struct told *told, uint64_t milliseconds, enum fact_kind kind, uint32_t host,
                uint32_t key, uint32_t id) {
    add_several(told, milliseconds, kind, host, key, &id, id == 0 ? 0 : 1);
}

static bool tells(struct told *told, const char *sentence) {
    buffer_put_u8(&told->text, 0);
    bool found = strstr((const char *)told->text.data, sentence) != NULL;
    if (!found)
        print_error("%s", (const char *)told->text.data);
    return found;
}

static void fail_with(struct told *told, struct violation violation, uint64_t milliseconds) {
    told->recording.result.status = RUN_FAILED;
    told->recording.result.violation = violation;
    told->recording.result.violation.at.nanoseconds = milliseconds * 1000000;
    recording_sort(&told->recording);
    story_append_failure(&told->recording, &told->text);
}

static void the_story_names_the_moment_at_which_the_last_copy_vanished(void **state) {
    (void)state;
    struct told told;
    begin(&told);
    uint32_t id = recorded_set(&told.recorded, 0, 2, 10, 20);
    add(&told, 11, FACT_HOLDS, 0, 2, id);
    add(&told, 12, FACT_HOLDS, 1, 2, id);
    add(&told, 30, FACT_UP, 0, KEY_NONE, 0);
    add(&told, 40, FACT_UP, 1, KEY_NONE, 0);
    add(&told, 50, FACT_UP, 2, KEY_NONE, 0);
    fail_with(&told, (struct violation){.writes = {1}}, 90);
    assert_true(tells(&told, "[    0.040000] n2 > starts     <== no node has #1 any more\n"));
    end(&told);
}

static void add_claim(struct told *told, uint64_t milliseconds, enum claim_kind kind, uint32_t id,
                      uint64_t stamp, const char *text) {
    struct fact fact = {.at = milliseconds * 1000000,
                        .kind = FACT_NOTE,
                        .other = HOST_NONE,
                        .key = id == 0 ? KEY_NONE : 2,
                        .level = NOTE_DETAIL,
                        .claim = kind,
                        .stamp = stamp,
                        .text = text,
                        .turn = kind == CLAIM_FALSE ? "false: it lacks #1" : NULL};
    recording_add_about(&told->recording, &fact, &id, id == 0 ? 0 : 1);
}

static bool mentions(const struct told *told, const char *words) {
    return memmem(told->text.data, told->text.size, words, strlen(words)) != NULL;
}

static void timestamps_are_told_where_a_write_was_discarded_for_its_age(void **state) {
    (void)state;
    for (int discards = 0; discards < 2; discards++) {
        struct told told;
        begin(&told);
        uint32_t id = recorded_set(&told.recorded, 0, 2, 10, 20);
        add_claim(&told, 11, CLAIM_STAMP, id, 100, "gives #1 timestamp 100");
        add_claim(&told, 12, CLAIM_QUORUM, id, 0, "has its quorum");
        add_claim(&told, 30, CLAIM_KNOWN, 0, 99, "knows 99");
        add_claim(&told, 40, CLAIM_KNOWN, 0, 101, "knows 101");
        add_claim(&told, 50, CLAIM_KNOWN, 0, 102, "knows 102");
        if (discards)
            add_claim(&told, 60, CLAIM_DISCARD, id, 0, "discards #1 as already deleted");
        add_claim(&told, 90, CLAIM_FALSE, id, 0, "is in sync");
        fail_with(&told, (struct violation){.writes = {1}, .node = named(0)}, 90);
        assert_true(mentions(&told, "n1 > is in sync     <== false: it lacks #1\n"));
        assert_true(mentions(&told, "has its quorum"));
        assert_int_equal(mentions(&told, "timestamp 100"), discards);
        assert_int_equal(mentions(&told, "knows 101"), discards);
        assert_int_equal(mentions(&told, "already deleted"), discards);
        assert_false(mentions(&told, "knows 99") || mentions(&told, "knows 102"));
        end(&told);
    }
}

static void a_story_stays_in_the_partition_of_its_verdict(void **state) {
    (void)state;
    struct told told;
    begin(&told);
    uint32_t partition = recording_partition(&told.recording, 2);
    assert_int_not_equal(partition, recording_partition(&told.recording, 1));
    add(&told, 11, FACT_HOLDS, 0, 1, recorded_set(&told.recorded, 0, 1, 10, 20));
    add(&told, 31, FACT_HOLDS, 0, 2, recorded_set(&told.recorded, 0, 2, 30, 40));
    fail_with(&told, (struct violation){.key = named(2)}, 90);
    assert_true(mentions(&told, "holds #2"));
    assert_false(mentions(&told, "holds #1"));
    end(&told);
}

static void nothing_turns_after_the_violation(void **state) {
    (void)state;
    struct told told;
    begin(&told);
    add(&told, 11, FACT_HOLDS, 0, 2, recorded_set(&told.recorded, 0, 2, 10, 20));
    add(&told, 95, FACT_UP, 0, KEY_NONE, 0);
    fail_with(&told, (struct violation){.writes = {1}}, 90);
    page_append_data(&told.recording, &PAGE_ANY, &told.text);
    assert_false(mentions(&told, "any more"));
    end(&told);
}

static void a_copy_that_one_node_finds_again_has_not_vanished(void **state) {
    (void)state;
    struct told told;
    begin(&told);
    uint32_t id = recorded_set(&told.recorded, 0, 2, 10, 20);
    add(&told, 11, FACT_HOLDS, 0, 2, id);
    add(&told, 30, FACT_UP, 0, KEY_NONE, 0);
    add(&told, 30, FACT_HOLDS, 0, 2, id);
    fail_with(&told, (struct violation){.writes = {1}}, 90);
    buffer_put_u8(&told.text, 0);
    assert_null(strstr((const char *)told.text.data, "<=="));
    end(&told);
}

static void the_story_names_the_moment_at_which_an_older_write_came_back(void **state) {
    (void)state;
    struct told told;
    begin(&told);
    uint32_t older = recorded_set(&told.recorded, 0, 2, 10, 20);
    uint32_t newer = recorded_set(&told.recorded, 0, 2, 30, 40);
    add(&told, 11, FACT_HOLDS, 0, 2, older);
    add(&told, 31, FACT_HOLDS, 0, 2, newer);
    add(&told, 60, FACT_HOLDS, 0, 2, older);
    fail_with(&told, (struct violation){.writes = {1, 2}}, 90);
    assert_true(tells(&told, "<== #1, which is older, takes the place of #2\n"));
    end(&told);
}

static void a_story_of_a_failure_leaves_other_keys_out(void **state) {
    (void)state;
    struct told told;
    begin(&told);
    uint32_t id = recorded_set(&told.recorded, 0, 2, 10, 20);
    uint32_t other = recorded_set(&told.recorded, 0, 3, 10, 20);
    add(&told, 11, FACT_HOLDS, 0, 2, id);
    add(&told, 12, FACT_HOLDS, 1, 3, other);
    fail_with(&told, (struct violation){.key = named(2)}, 90);
    assert_true(tells(&told, "n1 > holds #1\n"));
    assert_null(strstr((const char *)told.text.data, "#2"));
    end(&told);
}

static void nothing_is_told_that_came_after_the_violation(void **state) {
    (void)state;
    struct told told;
    begin(&told);
    uint32_t id = recorded_set(&told.recorded, 0, 2, 10, 20);
    add(&told, 11, FACT_HOLDS, 0, 2, id);
    add(&told, 95, FACT_HOLDS, 1, 2, id);
    fail_with(&told, (struct violation){.writes = {1}}, 90);
    assert_true(tells(&told, "n1 > holds #1\n"));
    assert_null(strstr((const char *)told.text.data, "n2 >"));
    end(&told);
}

static void a_node_that_starts_without_a_write_has_lost_it(void **state) {
    (void)state;
    struct told told;
    begin(&told);
    uint32_t older = recorded_set(&told.recorded, 0, 2, 10, 20);
    uint32_t newer = recorded_set(&told.recorded, 0, 2, 30, 40);
    add(&told, 31, FACT_HOLDS, 0, 2, newer);
    add(&told, 32, FACT_HOLDS, 1, 2, newer);
    add(&told, 50, FACT_UP, 0, KEY_NONE, 0);
    add(&told, 50, FACT_HOLDS, 0, 2, older);
    fail_with(&told, (struct violation){.writes = {2}}, 90);
    assert_true(tells(&told, "n1 > has #1, and had before it ended #2     <== it has lost #2\n"));
    end(&told);
}

static void a_write_that_supersedes_what_its_writer_had_not_seen_is_a_turning_point(void **state) {
    (void)state;
    struct told told;
    begin(&told);
    uint32_t first = recorded_put(&told.recorded, 0, 2, NULL, 0, 10, 20);
    uint32_t second = recorded_put(&told.recorded, 1, 2, NULL, 0, 30, 40);
    add(&told, 11, FACT_HOLDS, 0, 2, first);
    add(&told, 12, FACT_HOLDS, 1, 2, first);
    add(&told, 31, FACT_HOLDS, 0, 2, second);
    fail_with(&told, (struct violation){.writes = {1}}, 90);
    assert_true(tells(&told, "<== #2, whose writer had not seen #1, takes its place\n"));
    end(&told);
}

static void of_many_siblings_those_are_told_that_changed(void **state) {
    (void)state;
    enum { MANY = 7 };
    struct told told;
    uint32_t ids[MANY];
    begin(&told);
    for (uint32_t i = 0; i < MANY; i++)
        ids[i] = recorded_put(&told.recorded, 0, 2, NULL, 0, 10 + i * 2, 11 + i * 2);
    add_several(&told, 40, FACT_HOLDS, 0, 2, ids, MANY - 1);
    add_several(&told, 50, FACT_HOLDS, 0, 2, ids, MANY);
    story_append(&told.recording,
                 &(struct story_options){.key = 2, .node = HOST_NONE, .until = NOT_YET},
                 &told.text);
    assert_true(
        tells(&told, "holds #7 and #1 and #2 and 4 more, before it #1 and #2 and #3 and 3 more\n"));
    end(&told);
}

static void a_long_story_keeps_its_turning_point_and_what_came_right_before(void **state) {
    (void)state;
    enum { MANY = 200 };
    struct told told;
    begin(&told);
    uint32_t id = recorded_set(&told.recorded, 0, 2, 10, 20);
    add(&told, 11, FACT_HOLDS, 0, 2, id);
    for (uint32_t i = 0; i < MANY; i++) {
        add(&told, 100 + i, FACT_FAULT, HOST_NONE, KEY_NONE, 0);
        add(&told, 400 + i, FACT_FAULT, HOST_NONE, KEY_NONE, 0);
    }
    add(&told, 350, FACT_UP, 0, KEY_NONE, 0);
    fail_with(&told, (struct violation){.writes = {1}}, 900);
    assert_true(tells(&told, "n1 > starts     <== no node has #1 any more\n"));
    assert_true(tells(&told, "[    0.299000]"));
    assert_true(tells(&told, " lines more ...\n"));
    assert_null(strstr((const char *)told.text.data, "[    0.150000]"));
    end(&told);
}

static void a_long_story_keeps_its_fault_and_the_beginning_of_the_failed_read(void **state) {
    (void)state;
    enum { MANY = 300 };
    struct told told;
    begin(&told);
    for (uint32_t i = 0; i < MANY; i++) {
        struct fact note = {.at = (10 + i) * UINT64_C(1000000),
                            .until = NOT_YET,
                            .kind = FACT_NOTE,
                            .level = NOTE_WARNING,
                            .other = HOST_NONE,
                            .key = 2,
                            .text = "stores the counter"};
        recording_add_about(&told.recording, &note, NULL, 0);
    }
    add(&told, 100, FACT_FAULT, HOST_NONE, KEY_NONE, 0);
    struct fact read = {.at = 200500000, .until = 400000000, .kind = FACT_READ, .key = 2};
    recording_add_about(&told.recording, &read, NULL, 0);
    fail_with(&told, (struct violation){.key = named(2)}, 400);
    assert_true(tells(&told, "[    0.100000] harness > "));
    assert_true(tells(&told, "[    0.200500] n1 > begins to read k2 at n1\n"));
    assert_true(tells(&told, " lines more ...\n"));
    end(&told);
}

static void the_story_has_the_write_with_which_a_writer_got_its_context(void **state) {
    (void)state;
    struct told told;
    begin(&told);
    recorded_put(&told.recorded, 0, 2, NULL, 0, 10, 20);
    uint32_t before = recorded_put(&told.recorded, 1, 2, NULL, 0, 30, 40);
    recorded_put(&told.recorded, 1, 2, &before, 1, 50, 60);
    add(&told, 30, FACT_WRITE, 0, 2, before);
    fail_with(&told, (struct violation){.writes = {3, 1}}, 90);
    assert_true(tells(&told, "sets k2 to #2"));
    end(&told);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_story_has_the_write_with_which_a_writer_got_its_context),
        cmocka_unit_test(the_story_names_the_moment_at_which_the_last_copy_vanished),
        cmocka_unit_test(timestamps_are_told_where_a_write_was_discarded_for_its_age),
        cmocka_unit_test(a_story_stays_in_the_partition_of_its_verdict),
        cmocka_unit_test(nothing_turns_after_the_violation),
        cmocka_unit_test(a_copy_that_one_node_finds_again_has_not_vanished),
        cmocka_unit_test(the_story_names_the_moment_at_which_an_older_write_came_back),
        cmocka_unit_test(a_story_of_a_failure_leaves_other_keys_out),
        cmocka_unit_test(nothing_is_told_that_came_after_the_violation),
        cmocka_unit_test(a_node_that_starts_without_a_write_has_lost_it),
        cmocka_unit_test(a_write_that_supersedes_what_its_writer_had_not_seen_is_a_turning_point),
        cmocka_unit_test(of_many_siblings_those_are_told_that_changed),
        cmocka_unit_test(a_long_story_keeps_its_fault_and_the_beginning_of_the_failed_read),
        cmocka_unit_test(a_long_story_keeps_its_turning_point_and_what_came_right_before),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
