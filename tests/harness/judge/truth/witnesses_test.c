/* A member is a witness of an old disk only if it must remember more, and can tell that in time. */
#include "harness/judge/truth/truth_witnesses.h"
#include "harness/judge/truth/uptime.h"
#include "tests/harness/support/recorded_history.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

enum { NODE, MEMBER };

static const char SCENARIO[] = "name: recorded\n"
                               "cluster: {nodes: 3, gossip_interval: 100ms}\n"
                               "clients: [{name: client, count: 1, keys: 1}]\n";

static uint64_t at(uint64_t milliseconds) {
    return duration_of_milliseconds(milliseconds).nanoseconds;
}

static void sync_write(struct history *history, uint64_t sequence, uint64_t now) {
    truth_witnesses_note_write(history, NODE, sequence);
    truth_witnesses_note_sync(history, NODE, sequence, now);
}

/* The node's disk is copied at 2 s, and it syncs another write at 3 s. */
static struct history *begin(struct recorded *recorded, uint64_t message_at) {
    recorded_begin(recorded, SCENARIO);
    struct history *history = recorded->history;
    for (uint32_t node = NODE; node <= MEMBER; node++) {
        history->truth.uptime->nodes[node].config = &history->scenario->cluster.node;
        uptime_set_node(history, node, CONDITION_WELL, (struct instant){at(1)});
        history->truth.uptime->nodes[node].informed_since = at(10);
    }
    sync_write(history, 1, at(1000));
    truth_witnesses_note_snapshot(history, NODE);
    sync_write(history, 2, at(3000));
    truth_witnesses_note_message(history, NODE, MEMBER, message_at);
    return history;
}

static bool roll_back(struct history *history, enum old_disk kind) {
    truth_witnesses_note_loss(history, NODE);
    return truth_witnesses_begin(history, NODE, kind);
}

static void a_message_counts_only_if_it_was_sent_after_the_sync(void **state) {
    (void)state;
    for (int is_late = 0; is_late <= 1; is_late++) {
        struct recorded recorded;
        struct history *history = begin(&recorded, is_late ? at(3500) : at(3010));
        assert_int_equal(roll_back(history, OLD_SNAPSHOT), is_late);
        assert_true(roll_back(history, OLD_BACKUP));
        recorded_end(&recorded);
    }
}

static void a_crash_takes_what_the_member_has_not_saved(void **state) {
    (void)state;
    static const struct {
        uint64_t milliseconds;
        bool loses_power, remembers;
    } CRASHES[] = {
        {3510, false, false}, {4200, false, true}, {4200, true, false}, {9000, true, true}};
    for (size_t i = 0; i < sizeof CRASHES / sizeof *CRASHES; i++) {
        struct recorded recorded;
        struct history *history = begin(&recorded, at(3500));
        truth_witnesses_note_crash(history, MEMBER, CRASHES[i].loses_power,
                                   at(CRASHES[i].milliseconds));
        assert_int_equal(roll_back(history, OLD_SNAPSHOT), CRASHES[i].remembers);
        recorded_end(&recorded);
    }
}

static void a_member_that_loses_its_own_disk_is_no_witness(void **state) {
    (void)state;
    struct recorded recorded;
    struct history *history = begin(&recorded, at(3500));
    assert_true(roll_back(history, OLD_BACKUP));
    assert_false(truth_witnesses_fail(history, NODE, at(5000)));
    truth_witnesses_note_loss(history, MEMBER);
    assert_true(truth_witnesses_fail(history, NODE, at(5000)));
    recorded_end(&recorded);
}

static void only_a_snapshot_needs_its_witness_at_the_start(void **state) {
    (void)state;
    for (int i = 0; i < 2 * OLD_DISKS; i++) {
        struct recorded recorded;
        struct history *history = begin(&recorded, at(3500));
        enum old_disk kind = i % OLD_DISKS;
        bool is_down = i >= OLD_DISKS;
        assert_true(roll_back(history, kind));
        if (is_down)
            uptime_set_node(history, MEMBER, CONDITION_ABSENT, (struct instant){at(4900)});
        truth_witnesses_note_start(history, NODE, at(5000));
        assert_int_equal(truth_witnesses_fail(history, NODE, at(5000)),
                         is_down && kind == OLD_SNAPSHOT);
        recorded_end(&recorded);
    }
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_message_counts_only_if_it_was_sent_after_the_sync),
        cmocka_unit_test(a_crash_takes_what_the_member_has_not_saved),
        cmocka_unit_test(a_member_that_loses_its_own_disk_is_no_witness),
        cmocka_unit_test(only_a_snapshot_needs_its_witness_at_the_start),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
