#include "harness/explore/branches.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

static const char PARENT[] = "{duration: 2s, cluster: {nodes: 3}, clients: [{name: a, keys: 2}],"
                             " operations: [{at: 1s, client: a1, set: k1}]}";
static const struct sighting STEPS[] = {
    {.at = SECOND, .mark = MARK_WRITE_MINTED, .node = 0, .partner = 1},
    {.at = SECOND, .mark = MARK_HINT_SENT, .node = 2, .partner = 0},
};

/* Appends a line for the faults that wait: their marks, kinds and victims. */
static void describe_next(struct branches *branches, struct prng *prng, struct buffer *line) {
    struct draft draft = draft_begin(prng, tree_read(bytes_of_text(PARENT)));
    struct buffer text = {0}, problem = {0};
    draft.sightings = STEPS;
    draft.sighting_count = 2;
    assert_true(branches_add(branches, &draft));
    for (uint32_t i = 0; i < tree_count(draft.tree, "faults"); i++) {
        struct tree *fault = tree_copy(tree_find(draft.tree, "faults")->children[i]);
        tree_set(fault, "for", NULL);
        tree_set(fault, "disk", NULL);
        tree_set(fault, "when.delay", NULL);
        if (tree_find(fault, "when") != NULL)
            tree_write(fault, line);
        tree_free(fault);
    }
    assert_true(draft_finish(&draft, &text));
    struct scenario *scenario = scenario_load_bytes(buffer_bytes(&text), "branch", &problem);
    assert_non_null(scenario);
    scenario_destroy(scenario);
    buffer_deinit(&text);
    tree_free(draft.tree);
}

static void each_mark_gets_every_disturbance_before_one_is_repeated(void **state) {
    (void)state;
    struct branches branches = {0};
    struct buffer lines[2 * BRANCH_WAYS] = {0};
    struct prng prng;
    prng_init(&prng, 1, 1);
    for (uint32_t i = 0; i < 2 * BRANCH_WAYS; i++) {
        describe_next(&branches, &prng, &lines[i]);
        for (uint32_t j = 0; j < i; j++)
            assert_false(bytes_equal(buffer_bytes(&lines[i]), buffer_bytes(&lines[j])));
    }
    assert_int_equal(branches.turns[MARK_HINT_SENT], BRANCH_WAYS);
    for (uint32_t i = 0; i < 2 * BRANCH_WAYS; i++)
        buffer_deinit(&lines[i]);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(each_mark_gets_every_disturbance_before_one_is_repeated),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
