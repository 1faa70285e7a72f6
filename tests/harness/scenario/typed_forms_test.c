/* Each form that people type gives the run of its clean form, or a refusal that says why. */
#include "harness/run/run.h"
#include "harness/scenario/scenario_source.h"
#include "harness/scenario/yaml_tree.h"
#include "server/text/quoting.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

#define CLIENT(keys) "clients: [{" keys "}]\n"
#define BUSY CLIENT("rate: 200")
#define FIGURE(keys) "expect: {figures: [{figure: " keys "}]}\n"

/* The text begins on line 3. Null, with the problem as a C string, when it is refused. */
static struct scenario *load(const char *text, struct buffer *problem) {
    struct buffer file = {0};
    append_format(&file, "name: typed\nduration: 300ms\n%s", text);
    struct scenario_source *source = scenario_source_of_bytes(buffer_bytes(&file), "f", problem);
    struct scenario *scenario = source == NULL ? NULL : scenario_source_draw(source, 1, problem);
    scenario_source_close(source);
    buffer_deinit(&file);
    buffer_put_u8(problem, 0);
    return scenario;
}

static struct scenario *must_load(const char *text) {
    struct buffer problem = {0};
    struct scenario *scenario = load(text, &problem);
    if (scenario == NULL)
        fail_msg("%s for:\n%s", (const char *)problem.data, text);
    buffer_deinit(&problem);
    return scenario;
}

/* Destroys the scenario. */
static uint64_t hash_of(struct scenario *scenario) {
    struct run_result result;
    struct run *run = run_create(scenario, 1);
    run_execute(run, INSTANT_NEVER, &result);
    run_destroy(run);
    scenario_destroy(scenario);
    return result.hash;
}

/* As shrink reads it and writes it again. */
static struct scenario *rewritten(const struct scenario *scenario) {
    struct buffer text = {0}, problem = {0};
    struct tree *tree = tree_read_scenario(buffer_bytes(&scenario->text));
    tree_write(tree, &text);
    struct scenario *again = scenario_load_bytes(buffer_bytes(&text), "f", &problem);
    assert_non_null(again);
    tree_free(tree);
    buffer_deinit(&text);
    return again;
}

static void a_typed_form_gives_the_run_of_its_clean_form(void **state) {
    (void)state;
    static const char *const PAIRS[][2] = {
        {CLIENT("keys: 1_000, count: 2.0"), CLIENT("keys: 1000, count: 2")},
        {CLIENT("keys: 15e3, count: 0x2"), CLIENT("keys: 15000, count: 2")},
        {CLIENT("key_prefix: null, count: ~, failover: NULL, keys: 3"), CLIENT("keys: 3")},
        {CLIENT("key_prefix: {one_of: [Null]}, keys: 3"), CLIENT("keys: 3")},
        {CLIENT("key_prefix: 'null'"), CLIENT("key_prefix: {one_of: [!!str null]}")},
        {CLIENT("keys: 017"), CLIENT("keys: 17")},
        {CLIENT("mix: {read: 1, put: 0.5}"), CLIENT("mix: {read: 2, put: 1}")},
        {CLIENT("mix: {read: 2/3, put: 1/3}"), CLIENT("mix: {read: 2, put: 1}")},
        {CLIENT("mix: {read: 70%, put: 30 %}"), CLIENT("mix: {read: 70, put: 30}")},
        {CLIENT("rate: 62.5, node: Any"), CLIENT("rate: 125/2, node: any")},
        {CLIENT("nodes: [n2, n3], failover: False"), CLIENT("nodes: n2 n3, failover: false")},
        {CLIENT("start: 100 ms, value_size: 1kB .. 2 KiB"),
         CLIENT("start: 100ms, value_size: 1000..2048")},
        {CLIENT("think_time: {parts: [{weight: 0.9, low: 1ms}, {weight: 0.1, low: 9ms}]}"),
         CLIENT("think_time: {parts: [{weight: 9, low: 1ms}, {weight: 1, low: 9ms}]}")},
        {CLIENT("keys: {one_of: [3, 4, 5], weights: [0.5, 0.25, 0.25]}"),
         CLIENT("keys: {one_of: [3, 4, 5], weights: [2, 1, 1]}")},
        {CLIENT("keys: {between: 1_000 .. 2_000}"), CLIENT("keys: {between: 1000..2000}")},
        {BUSY "network: {link: {loss: 2.5%}}\n", BUSY "network: {link: {loss: 25000}}\n"},
        {BUSY "faults: [{at: 0.1 s, kind: partition, groups: [[n1, n2], [n3]]}]\n",
         BUSY "faults: [{at: 100ms, kind: partition, groups: [n1 n2, n3]}]\n"},
        {"clients: [{rate: &rate 90, keys: *rate}]\n", CLIENT("rate: 90, keys: 90")},
        {"clients: [&a {rate: 90}, {<<: *a, keys: 2}]\n",
         "clients: [{rate: 90}, {rate: 90, keys: 2}]\n"},
        {BUSY "cluster:\n  # nodes: 5\nfaults:\n  # - {at: 0, kind: heal}\n---\n", BUSY},
    };
    for (size_t i = 0; i < sizeof PAIRS / sizeof PAIRS[0]; i++) {
        struct scenario *typed = must_load(PAIRS[i][0]);
        uint64_t again = hash_of(rewritten(typed)), clean = hash_of(must_load(PAIRS[i][1]));
        if (hash_of(typed) != clean || again != clean)
            fail_msg("another run for:\n%s", PAIRS[i][0]);
    }
}

static void a_bound_is_converted_to_the_unit_of_its_figure(void **state) {
    (void)state;
    static const struct {
        const char *text;
        uint64_t most;
    } BOUNDS[] = {{FIGURE("availability_permille, at_most: 99.9%"), 999},
                  {FIGURE("read_microseconds_p99, at_most: 5ms"), 5000},
                  {FIGURE("converged_after_milliseconds, at_most: 1.5s"), 1500},
                  {FIGURE("tree_bytes, at_most: 2KiB"), 2048}};
    for (size_t i = 0; i < sizeof BOUNDS / sizeof BOUNDS[0]; i++) {
        struct scenario *scenario = must_load(BOUNDS[i].text);
        assert_int_equal(scenario->expect.limits[0].most, BOUNDS[i].most);
        scenario_destroy(scenario);
    }
}

static void expect_refusal(const char *text, const char *place, const char *cause) {
    struct buffer problem = {0};
    struct scenario *scenario = load(text, &problem);
    const char *said = (const char *)problem.data;
    if (scenario != NULL || strncmp(said, place, strlen(place)) != 0 || strstr(said, cause) == NULL)
        fail_msg("'%s' for:\n%.200s", said, text);
    buffer_deinit(&problem);
}

static void nothing_is_cut_short_rounded_or_dropped(void **state) {
    (void)state;
    static const char *const REFUSED[][3] = {
        {CLIENT("keys: 15k"), "f:3: clients[0].keys", "write digits only"},
        {CLIENT("keys: 5.9 or so"), "f:3: clients[0].keys", "not a whole number"},
        {CLIENT("nodes: [n1, ~]"), "f:3: clients[0].nodes", "YAML takes ~ for none"},
        {"operations: [{get: k, reply: null}]", "f:3: operations[0].reply", "needs a value"},
        {CLIENT("keys: 1.5"), "f:3: clients[0].keys", "not a whole number"},
        {CLIENT("keys: 1.000"), "f:3: clients[0].keys", "not a whole number"},
        {CLIENT("keys: 1,000"), "f:3: ", "a comma ends a value"},
        {CLIENT("keys: 4294967297"), "f:3: clients[0].keys", "too large"},
        {CLIENT("keys: -1"), "f:3: clients[0].keys", "negative"},
        {CLIENT("failover: maybe"), "f:3: clients[0].failover", "false, true"},
        {CLIENT("name: [a, b]"), "f:3: clients[0].name", "one value"},
        {CLIENT("name: \"a\\0b\""), "f:3: ", "zero byte"},
        {CLIENT("mix: {read: 1, put: 50%}"), "f:3: clients[0].mix.put", "mixes percentages"},
        {CLIENT("mix: {read: 1, put: 1e-9}"), "f:3: clients[0].mix.read", "fewer digits"},
        {FIGURE("availability_permille, at_least: 99.95%"), "f:3: ", "whole number of permille"},
        {FIGURE("availability_permille, at_least: 1.0"), "f:3: ", "whole number of permille"},
        {FIGURE("stale_reads, at_most: 1%"), "f:3: ", "is a count"},
        {"network: {link: {loss: 0.01}}\n", "f:3: network.link.loss", "0.1%"},
        {"network: {link: {loss: 1/10000000}}\n", "f:3: network.link.loss", "too small"},
        {"cluster: {clock: {offset: 500us}}\n", "f:3: ", "whole milliseconds"},
        {"cluster: {store: {log_segment: 1000GiB}}\n", "f:3: ", "above 64GiB"},
        {"---\nfaults: []\n", "f:4: ", "second YAML document"},
        {"proves: {one_of: [a]}\n---\nfaults: []\n", "f:5: ", "second YAML document"},
        {"faults: []\nfaults: []\n", "f:4: faults", "twice"},
        {"proves: {one_of: [a]}\nfaults: []\nfaults: []\n", "f:5: faults", "line 4"},
        {"proves: {one_of: [a], one_of: [b]}\n", "f:3: one_of", "twice"},
        {"proves: !include other.yaml\n", "f:3: ", "tags"},
        {"cluster:\n\tnodes: 3\n", "f:4: ", "tab"},
        {"cluster:\n  nodes:\xc2\xa0 3\n", "f:4: ", "no-break space"},
        {"proves: gr\xfc\n", "f:3: ", "UTF-8"},
        {"clustre: {}\n", "f:3: clustre", "did you mean cluster?"},
    };
    for (size_t i = 0; i < sizeof REFUSED / sizeof REFUSED[0]; i++)
        expect_refusal(REFUSED[i][0], REFUSED[i][1], REFUSED[i][2]);
}

static void a_key_without_effect_gets_a_warning(void **state) {
    (void)state;
    struct scenario *scenario = must_load("network: {link: {latency: {low: 1ms, mean: 5ms}}}\n");
    assert_true(bytes_start_with(buffer_bytes(&scenario->warnings),
                                 bytes_of_text("network.link.latency: mean has no effect")));
    scenario_destroy(scenario);
}

/* The text lasts until the buffer changes. */
static const char *repeated(struct buffer *to, const char *head, const char *part, uint32_t times) {
    buffer_clear(to);
    append_format(to, "%s", head);
    for (uint32_t i = 0; i < times; i++)
        append_format(to, "%s", part);
    buffer_put_u8(to, 0);
    return (const char *)to->data;
}

static void limits_are_as_documented(void **state) {
    (void)state;
    static const char FAULT[] = "- {at: 0, kind: heal}\n";
    struct buffer text = {0};
    scenario_destroy(must_load(repeated(&text, "faults:\n", FAULT, 4096)));
    expect_refusal(repeated(&text, "faults:\n", FAULT, 4097), "f:4100: faults", "4096");
    expect_refusal(repeated(&text, "faults: ", "[", 30000), "f:3: ", "must be a mapping");
    expect_refusal(repeated(&text, "faults: {one_of: ", "[", 30000), "f:3: ", "64 deep");
    expect_refusal("faults: {repeat: 1000, of: {repeat: 1000, of: {repeat: 1000, of: "
                   "{one_of: [~]}}}}\n",
                   "f:3: ", "100000");
    expect_refusal("faults: &self [*self]\n", "f:3: ", "no anchor");
    /* Each line stands for twice as much as the one before it. */
    expect_refusal(repeated(&text, "proves: {one_of: [a]}\nfaults:\n- &a [x]\n- &b [*a, *a]\n",
                            "- &a [*b, *b]\n- &b [*a, *a]\n", 30),
                   "f:", "100000");
    buffer_deinit(&text);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_typed_form_gives_the_run_of_its_clean_form),
        cmocka_unit_test(a_bound_is_converted_to_the_unit_of_its_figure),
        cmocka_unit_test(nothing_is_cut_short_rounded_or_dropped),
        cmocka_unit_test(a_key_without_effect_gets_a_warning),
        cmocka_unit_test(limits_are_as_documented),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
