/* What a scenario may say of its disks, and how that is read. */
#include "tests/harness/support/scenario_text.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

#include <cmocka.h>

static void disks_are_held_to_what_can_be(void **state) {
    (void)state;
    static const struct {
        const char *disk, *key, *why;
    } WRONG[] = {
        {"{lost_write: 3/2}", "disk.lost_write: ", "chance"},
        {"{misdirected_write: often}", "disk.misdirected_write: ", "chance"},
        {"{after_sync_error: hopes}", "disk.after_sync_error: ", "none of: forgets, shows"},
        {"{unsynced: kept}", "disk.unsynced: ", "none of: drawn, lost"},
        {"{slow_factor: 5}", "disk.slow_factor: ", "needs slow_every and slow_lasting"},
        {"{slow_factor: 0}", "disk.slow_factor: ", "from 1 to"},
        {"{slow_every: {low: 1s}}", "disk: ", "need a slow_factor"},
        {"{rot_every: {kind: exponential}}", "disk.rot_every: ", "needs mean"},
        {"{sector: 1}", "disk.sector: ", "from 64"},
        {"{read_latency: {kind: mixture}}", "disk.read_latency: ", "needs parts"},
        {"{read_latency: {parts: [{low: 1ms}], low: 3ms}}",
         "disk.read_latency: ", "do not go with kind: mixture"},
        {"{read_latency: {kind: constant, low: 1ms, samples: [1ms]}}",
         "disk.read_latency: ", "samples do not go"},
        {"{read_latency: {parts: [{low: 1ms, weight: 0}]}}",
         "disk.read_latency.parts[0].weight: ", "is not above 0"},
        {"{read_latency: {parts: [{low: 1ms}, {high: soon}]}}",
         "disk.read_latency.parts[1].high: ", "'soon' is not a duration"},
        {"{read_latency: {parts: [{low: 1ms}, {kind: mixture}]}}",
         "disk.read_latency.parts[1]: ", "no mixture itself"},
        {"{read_latency: {samples: [1ms, 2]}}",
         "disk.read_latency.samples[1]: ", "'2' is not a duration"},
        {"{read_latency: {kind: samples}}", "disk.read_latency: ", "need samples"},
    };
    for (size_t i = 0; i < sizeof WRONG / sizeof WRONG[0]; i++) {
        char text[256], begin[128];
        snprintf(text, sizeof text, "name: a\ndisk: %s\n", WRONG[i].disk);
        snprintf(begin, sizeof begin, "file.yaml:2: %s", WRONG[i].key);
        scenario_text_assert_refused(text, begin, WRONG[i].why);
    }
    scenario_text_assert_refused("name: a\nfaults:\n  - {at: 1s, kind: disk_swap, nodes: n1}\n",
                                 "file.yaml:3: faults[0].nodes: ", "between two nodes, not 1");
    scenario_text_assert_refused(
        "name: a\nfaults:\n  - {at: 1s, kind: bit_rot, nodes: n1, files: song}\n",
        "file.yaml:3: faults[0].files: ", "none of: log, table, manifest");
    scenario_text_assert_refused(
        "name: a\nfaults:\n  - {at: 1s, kind: bit_rot, nodes: n1, files: \" \"}\n",
        "file.yaml:3: faults[0].files: ", "no kind of file");
    scenario_text_assert_refused(
        "name: a\nfaults:\n  - {at: 1s, kind: bit_rot, nodes: n1, bits: 0}\n",
        "file.yaml:3: faults[0].bits: ", "0 is not from 1");
    scenario_text_assert_refused(
        "name: a\nfaults:\n  - {at: 1s, kind: crash, nodes: n1, bits: 1}\n",
        "file.yaml:3: faults[0].bits: ", "does not go with");
    scenario_text_assert_refused(
        "name: a\nfaults:\n  - {at: 1s, for: 9s, kind: random, every: 1s, kinds: [disk]}\n",
        "file.yaml:3: faults[0].kinds: ", "needs the key disk");
}

static void what_a_disk_does_is_read_with_its_units(void **state) {
    (void)state;
    char problem[1024];
    struct scenario *scenario = scenario_text_load(
        "name: disks\n"
        "disk:\n"
        "  read_latency: {parts: [{weight: 9, low: 1ms}, {kind: pareto, low: 2ms}]}\n"
        "  sync_latency: {samples: [1ms, 3ms, 2ms]}\n"
        "  slow_every: {kind: exponential, mean: 5s}\n"
        "  slow_lasting: {low: 1s}\n"
        "  slow_factor: 20\n"
        "  lost_write: 1/1000\n"
        "  misdirected_write: 7\n"
        "  after_sync_error: shows\n"
        "  rot_every: {low: 1s}\n"
        "faults: [{at: 1s, kind: bit_rot, nodes: n1, files: log  table, bits: 3}]\n",
        problem, sizeof problem);
    assert_string_equal(problem, "");
    const struct disk_settings *disk = &scenario->cluster.nodes[2].disk;
    assert_int_equal(disk->read_latency.kind, DISTRIBUTION_MIXTURE);
    assert_int_equal(disk->read_latency.count, 2);
    assert_int_equal(disk->read_latency.parts[0].weight, 9);
    assert_int_equal(disk->read_latency.parts[1].weight, 1);
    assert_int_equal(disk->read_latency.parts[1].distribution.kind, DISTRIBUTION_PARETO);
    assert_int_equal(disk->sync_latency.kind, DISTRIBUTION_SAMPLES);
    assert_int_equal(disk->sync_latency.samples[1], 3000000);
    assert_int_equal(disk->slow_every.mean, 5000000000);
    assert_int_equal(disk->slow_factor, 20);
    assert_int_equal(disk->lost_write_per_million, 1000);
    assert_int_equal(disk->misdirected_write_per_million, 7);
    assert_int_equal(disk->sync_error_aftermath, AFTERMATH_SHOWS);
    assert_int_equal(disk->rot_every.low, 1000000000);
    assert_true(disk_settings_harm(disk));
    assert_int_equal(scenario->faults[0].file_kinds, 1u << FILE_LOG | 1u << FILE_TABLE);
    assert_int_equal(scenario->faults[0].bits, 3);
    scenario_destroy(scenario);
}

static void what_was_measured_takes_the_place_of_latencies(void **state) {
    (void)state;
    char problem[1024];
    struct scenario *scenario = scenario_text_load(
        "name: a\n"
        "cluster: {nodes: 4}\n"
        "network: {link: {latency: {low: 1ms}, bandwidth: 1MiB}}\n"
        "measured:\n"
        "  step_cost: {low: 3us}\n"
        "  clients: {low: 50us}\n"
        "  links: [{nodes: [1, 2], latency: {low: 12us}}, {nodes: [3, 1], latency: {low: "
        "13us}},\n"
        "          {nodes: [2, 3], latency: {low: 23us}}]\n"
        "  disks: [{sync_latency: {low: 1us}}, {sync_latency: {low: 2us}}]\n",
        problem, sizeof problem);
    assert_non_null(scenario);
    const struct link_settings *links = scenario->measured_links;
    assert_int_equal(scenario->world.link.latency.low, 50000);
    assert_int_equal(links[0 * 4 + 1].latency.low, 12000);
    assert_int_equal(links[0 * 4 + 2].latency.low, 13000);
    assert_int_equal(links[2 * 4 + 0].latency.low, 13000);
    assert_int_equal(links[2 * 4 + 1].latency.low, 23000);
    /* The fourth stands for the first; from there it is as far as to the nearest. */
    assert_int_equal(links[3 * 4 + 2].latency.low, 13000);
    assert_int_equal(links[3 * 4 + 0].latency.low, 12000);
    assert_int_equal(links[1].bandwidth, 1 << 20);
    assert_int_equal(scenario->cluster.nodes[3].disk.sync_latency.low, 2000);
    assert_int_equal(scenario->cluster.nodes[0].step_cost.low, 3000);
    scenario_destroy(scenario);
    scenario_text_assert_refused(
        "name: a\nmeasured:\n  links: [{nodes: [1, 3], latency: {low: 1us}}]\n",
        "file.yaml:3: measured.links", "has none between 1 and 2");
    scenario_text_assert_refused(
        "name: a\nmeasured:\n  links: [{nodes: [1], latency: {low: 1us}}]\n",
        "file.yaml:3: measured.links[0]", "two numbers");
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(disks_are_held_to_what_can_be),
        cmocka_unit_test(what_a_disk_does_is_read_with_its_units),
        cmocka_unit_test(what_was_measured_takes_the_place_of_latencies),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
