/* Reads all disks before and after each fault that destroys data, for oracle_copies.h. It works on
 * copies of the disks (survey.h), so the run and its hash stay the same. */
#include "harness/run/run_internal.h"

#include "engine/data/entry_key.h"
#include "engine/data/object.h"
#include "harness/clients/written_value.h"
#include "harness/judge/oracle_copies.h"
#include "harness/judge/uptime.h"
#include "harness/run/survey.h"

#include <stdlib.h>

struct count {
    struct run *run;
    struct census census;
    struct object object;
};

static void note_hint(struct count *count, uint32_t host, uint64_t target, struct copies *copies) {
    const struct run *run = count->run;
    uint32_t node = run_node_of_id(run, target);
    copies->hinted |= (uint64_t)1 << host;
    if (node < SCENARIO_NODES_MAX && (count->census.untrusted >> host & 1) == 0 &&
        (count->census.untrusted >> node & 1) == 0 && run->history->keys_stay &&
        run->nodes[host].config.handoff_interval.nanoseconds > 0)
        copies->hinted_for |= (uint64_t)1 << node;
}

static void note_entry(void *context, struct instant at, uint32_t host, struct bytes name,
                       struct bytes value) {
    (void)at;
    struct count *count = context;
    const struct history *history = count->run->history;
    struct entry_key entry;
    count->census.bytes += name.size + value.size;
    if (!entry_key_decode(name, &entry) ||
        (entry.space != ENTRY_DATA && entry.space != ENTRY_HINT) ||
        !object_decode(value, &count->object))
        return;
    for (uint32_t i = 0; i < count->object.sibling_count; i++) {
        struct bytes written = count->object.siblings[i].value;
        uint32_t id = written_value_claimed_id(written);
        if (id == 0 || id >= history->write_count ||
            !written_value_decode(written, history->writes[id].key, &id))
            continue;
        if (entry.space == ENTRY_HINT)
            note_hint(count, host, entry.target, &count->census.of[id]);
        else
            count->census.of[id].stored |= (uint64_t)1 << host;
    }
}

/* The caller frees `of`. */
static struct census take_census(struct run *run) {
    struct count count = {.run = run};
    run->census.untrusted |= run->history->harmful_disks | run->history->deceiving_disks;
    count.census.untrusted = run->census.untrusted;
    count.census.of = calloc(run->history->write_count, sizeof *count.census.of);
    CHECK(count.census.of != NULL);
    for (uint32_t i = 0; run->history->write_count > 1 && i < run->scenario->cluster.node_count;
         i++)
        survey_disk(run, i, &count, note_entry);
    return count.census;
}

static bool is_after_a_loss(const struct run *run) {
    return run->census.is_due || run->census.losses_seen != run->history->loss_count;
}

/* Since when repair has had all that it needs; UINT64_MAX: it has not, or not for long enough. */
static uint64_t quiet_since(const struct run *run) {
    const struct history *history = run->history;
    uint64_t since = run->census.last_action_at > history->last_loss ? run->census.last_action_at
                                                                     : history->last_loss;
    bool can_repair = run_repair_obstacle(run) == NULL;
    bool is_quiet = history->faults_active == 0 &&
                    uptime_well_since(history->truth.uptime, 0,
                                      node_set_first(run->scenario->cluster.node_count)) !=
                        UINT64_MAX &&
                    world_now(run->world).nanoseconds - since >= oracle_repair_time_min(history);
    return can_repair && is_quiet ? since : UINT64_MAX;
}

static void look_before(struct run *run) {
    struct census census = take_census(run);
    oracle_note_disks_before(run->history, &census);
    if (quiet_since(run) != UINT64_MAX)
        oracle_check_repair(run->history, &census, quiet_since(run), world_now(run->world));
    free(census.of);
}

/* Such a disk may show a copy now, and lose it whenever it is next read. */
static bool spoils_disks(const struct action *action) {
    return action->kind == ACT_ROT || action->kind == ACT_WEAR || action->kind == ACT_SWAP ||
           (action->kind == ACT_DISK && disk_settings_harm(&action->settings->disk));
}

/* The faults that replace a disk begin by taking its power. */
static bool destroys(const struct action *action) {
    return action->kind == ACT_POWER || action->kind == ACT_LOSE || spoils_disks(action);
}

void run_census_before(struct run *run, const struct action *action) {
    if (!is_after_a_loss(run) && (destroys(action) || quiet_since(run) != UINT64_MAX))
        look_before(run);
    run->census.is_due |= destroys(action);
    run->census.last_action_at = world_now(run->world).nanoseconds;
    for (uint32_t i = 0; spoils_disks(action) && i < run->scenario->cluster.node_count; i++)
        run->census.untrusted |= (uint64_t)host_set_has(&action->from, i) << i;
}

void run_census_after(struct run *run) {
    if (!is_after_a_loss(run))
        return;
    struct census census = take_census(run);
    oracle_note_disks_after(run->history, &census);
    for (uint32_t i = 0; i < run->scenario->cluster.node_count; i++)
        run_census_note_map(run, i);
    free(census.of);
    run->census.is_due = false;
    run->census.losses_seen = run->history->loss_count;
}

void run_census_at_end(struct run *run) {
    if (!is_after_a_loss(run) && quiet_since(run) != UINT64_MAX)
        look_before(run);
}

/* A former owner rightly drops its copy, so that one is no survivor of the last fault. Whether it
 * was handed over is the concern of claims.h. */
void run_census_note_map(struct run *run, uint32_t host) {
    for (uint32_t id = 1; id < run->history->write_count; id++) {
        struct write_record *write = &run->history->writes[id];
        if ((write->kept_by >> host & 1) == 0 || !run_has_given_away(run, host, write->key))
            continue;
        write->kept_by &= ~((uint64_t)1 << host);
        if (write->fate == FATE_KEPT && (write->kept_by | write->hinted_for) == 0)
            write->fate = FATE_DESTROYED;
    }
}
