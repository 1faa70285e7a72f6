/* A backup without n1 marks a partition of n1, n2 and n3, in a cluster of four with w = 2. */
#include "harness/judge/oracles/oracle_backup_risk.h"

#include "harness/judge/truth/uptime.h"
#include "tests/harness/support/recorded_history.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

enum { NODES = 4, FALLBACK = 3 };

static const char SLOPPY[] = "name: four\ncluster: {nodes: 4}\nclients: [{}]\n";
static const char NOT_SLOPPY[] =
    "name: four\ncluster: {nodes: 4, keyspace: {sloppy: false}}\nclients: [{}]\n";

static void begin(struct recorded *recorded, const char *scenario) {
    recorded_begin(recorded, scenario);
    struct uptime *uptime = recorded->history->truth.uptime;
    for (uint32_t node = 0; node < NODES; node++) {
        uptime_note_start(uptime, node);
        uptime->nodes[node].whole_since = 0;
        for (uint32_t peer = 0; peer < NODES; peer++) {
            uptime_note_greeting(uptime, node, peer, true);
            uptime_note_greeting(uptime, node, peer, false);
        }
    }
}

static void mark_and_end(struct recorded *recorded, bool has_cause) {
    struct map_member members[NODES];
    for (uint32_t node = 0; node < NODES; node++)
        members[node] = (struct map_member){.id = truth_id_of(recorded->history, node)};
    struct map_partition partition = {.owners = {.count = 3, .members = {0, 1, 2}}};
    struct map_contents map = {
        .members = members, .member_count = NODES, .partitions = &partition, .partition_count = 1};
    oracle_check_backup_risk(recorded->history, &map, node_set_of(0), (bool[]){true},
                             (struct span){100, 200});
    if (has_cause)
        assert_oracle_silent(recorded);
    else
        assert_oracle_speaks(recorded, ORACLE_BACKUP_RISK);
    recorded_end(recorded);
}

static void one_absent_member_is_no_cause(void **state) {
    (void)state;
    struct recorded recorded;
    begin(&recorded, SLOPPY);
    mark_and_end(&recorded, false);
}

static void a_restarted_fallback_is_a_cause_only_in_a_sloppy_keyspace(void **state) {
    (void)state;
    struct recorded recorded;
    for (int is_sloppy = 0; is_sloppy <= 1; is_sloppy++) {
        begin(&recorded, is_sloppy ? SLOPPY : NOT_SLOPPY);
        uptime_note_start(recorded.history->truth.uptime, FALLBACK);
        mark_and_end(&recorded, is_sloppy);
    }
}

static void a_write_with_one_copy_is_a_cause(void **state) {
    (void)state;
    struct recorded recorded;
    begin(&recorded, SLOPPY);
    (void)recorded_write(&recorded, (struct write_request){.copies = 1}, NULL, 0, 0, 0,
                         WRITE_ACKNOWLEDGED);
    mark_and_end(&recorded, true);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(one_absent_member_is_no_cause),
        cmocka_unit_test(a_restarted_fallback_is_a_cause_only_in_a_sloppy_keyspace),
        cmocka_unit_test(a_write_with_one_copy_is_a_cause),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
