/* When the faults are over, expired values must leave the stores without any read. And the index of
 * deadlines on each disk must fit the objects there, because both change in one batch. */
#include "engine/base/text.h"
#include "engine/data/entry_key.h"
#include "engine/node/replica/gc/expiry.h"
#include "harness/judge/oracles/oracle_updates.h"
#include "harness/run/cluster/survey.h"
#include "harness/run/run_internal.h"
#include "harness/run/watch/run_claims.h"
#include "server/text/quoting.h"

#include <stdio.h>

enum {
    SOON_SECONDS = 3, /* the run waits for deadlines that are no further ahead */
    ROUNDS = 20,      /* of anti-entropy, beside four for each node */
    ROUNDS_PER_NODE = 4,
    /* A logical clock that is a day ahead is not followed, and the watermark does not pass it. */
    SKEW_SECONDS_MAX = 12 * 3600,
};

/* Removal needs the GC watermark, and that needs both repairs, and time for them. */
static bool must_remove(const struct run *run) {
    const struct node_config *node = &run->cluster->node;
    uint64_t rounds = ROUNDS + ROUNDS_PER_NODE * (uint64_t)run->scenario->cluster.node_count;
    uint64_t needed = rounds * node->anti_entropy_interval.nanoseconds +
                      ROUNDS * node->gossip_interval.nanoseconds +
                      4 * node->request_timeout.nanoseconds +
                      duration_of_seconds(SOON_SECONDS).nanoseconds;
    /* A ballot may be ahead of all logical clocks, which stand still until the time has caught up
     * with a fast clock that is gone. */
    if (run->history->truth.consensus != NULL)
        needed += truth_clock_skew(run->history, WHOLE_RUN);
    return run->scenario->expect.modes[ORACLE_EXPIRY] == ORACLE_CHECKED &&
           node->anti_entropy_interval.nanoseconds > 0 && node->handoff_interval.nanoseconds > 0 &&
           run->scenario->converge_within.nanoseconds >= needed &&
           truth_clock_skew(run->history, WHOLE_RUN) <
               duration_of_seconds(SKEW_SECONDS_MAX).nanoseconds;
}

static uint64_t slowest_clock(const struct run *run) {
    uint64_t slowest = UINT64_MAX;
    for (uint32_t i = 0; i < run->scenario->cluster.node_count; i++) {
        uint64_t shown = wall_clocks_last(&run->history->updates->clocks, i);
        slowest = run->nodes[i].node != NULL && shown < slowest ? shown : slowest;
    }
    return slowest;
}

/* --- the index of deadlines ------------------------------------------------------------------- */

struct index_audit {
    struct run *run;
    const struct ledger *ledger;
    uint64_t *due; /* by key: of its object, until its entry is found */
    struct object object;
    struct buffer *left; /* names an entry of a dropped key that is due */
};

static void tell_entry(const struct index_audit *audit, uint32_t node, const char *what,
                       uint32_t key, uint64_t due, struct buffer *to) {
    append_format(to, "the index of deadlines of %s %s ",
                  audit->run->scenario->cluster.nodes[node].name, what);
    history_key_text(audit->run->history, key, to);
    text_append(to, " for ");
    deadline_append(audit->run->history, due, to);
}

static void refute_entry(const struct index_audit *audit, uint32_t node, const char *what,
                         uint32_t key, uint64_t due) {
    struct buffer text = {0};
    tell_entry(audit, node, what, key, due, &text);
    history_fail(audit->run->history,
                 VIOLATION(ORACLE_EXPIRY, world_now(audit->run->world), .key = named(key),
                           .node = named(node), .rule = "an index of deadlines is wrong"),
                 "%.*s", (int)text.size, (const char *)text.data);
    buffer_deinit(&text);
}

/* Objects come before the index. After the first map a node may have dropped keys that moved away,
 * and their entries stay until they are due. */
static void note_entry(void *context, struct instant at, uint32_t node, struct bytes name,
                       struct bytes value) {
    struct index_audit *audit = context;
    struct entry_key entry;
    uint32_t key;
    (void)at;
    if (!entry_key_decode(name, &entry) || !ledger_find_key(audit->ledger, entry.key, &key))
        return;
    if (entry.space == ENTRY_DATA && object_decode(value, &audit->object))
        audit->due[key] = expiry_due(&audit->object);
    if (entry.space != ENTRY_DEADLINE)
        return;
    if (entry.at == audit->due[key])
        audit->due[key] = 0;
    else if (node_map_version(audit->run->nodes[node].node) <= 1)
        refute_entry(audit, node, "has a stale entry of", key, entry.at);
    else if (entry.at <= audit->run->expired_by && audit->left->size == 0)
        tell_entry(audit, node, "still has an entry of", key, entry.at, audit->left);
}

static bool has_had_deadlines(const struct history *history) {
    uint32_t key = 0;
    while (key < history->key_count && history->updates->generations.keys[key].deadlines.count == 0)
        key++;
    return key < history->key_count;
}

static void audit_indexes(struct run *run, struct buffer *left) {
    struct index_audit audit = {.run = run, .ledger = claims_ledger(run_claims(run)), .left = left};
    uint32_t keys = run->history->key_count;
    for (uint32_t node = 0; node < run->scenario->cluster.node_count; node++) {
        if (!run_has_node(run, node) || truth_disk_is_harmed(run->history, node))
            continue;
        audit.due = memory_allocate_zeroed(keys, sizeof *audit.due);
        survey_disk(run, node, &audit, note_entry);
        for (uint32_t key = 0; key < keys; key++) {
            if (audit.due[key] != 0)
                refute_entry(&audit, node, "lacks the entry of", key, audit.due[key]);
        }
        memory_release(audit.due);
    }
}

bool run_keeps_nothing_expired(struct run *run) {
    const struct updates *updates = run->history->updates;
    if (updates == NULL || run->history->truth.has_met_liar || !has_had_deadlines(run->history))
        return true;
    if (run->expired_by == 0 && must_remove(run))
        run->expired_by = slowest_clock(run) + SOON_SECONDS * (uint64_t)1000;
    struct buffer text = {0};
    if (!must_remove(run) || !claims_tell_expired(run_claims(run), run->expired_by, &text))
        audit_indexes(run, &text);
    bool keeps = text.size > 0;
    if (keeps)
        run_note_obstacle(run, "something expired stays: %.*s", (int)text.size,
                          (const char *)text.data);
    buffer_deinit(&text);
    return !keeps;
}
