/* What the ground truth learns of real nodes: who is up, which map is in force, whether a fallback
 * may be needed, and which values may have expired. Where it cannot know, it assumes what demands
 * less of the cluster. */
#include "harness/real/real_internal.h"

#include "engine/node/core/scheduler.h"
#include "harness/judge/ledger/updates.h"
#include "harness/judge/record/request_log.h"
#include "harness/judge/truth/truth_notes.h"
#include "harness/judge/truth/uptime.h"

/* An inspection reads every key, and a node that answers requests throttles its repairs. */
enum { INSPECTION_PAUSE_MILLISECONDS = 3 * SCHEDULER_IDLE_MILLISECONDS };

enum key_dating {
    DATING_NONE,
    DATING_OF_VALUES, /* a value has had a deadline, which KEEPTTL may pass on */
    DATING_PASSED,    /* one that an update has set: it may be that of any value */
};

/* --- where keys lie --------------------------------------------------------------------------- */

/* Only by the founders' placement: which map a node goes by is known too late. */
static bool find_replicas(void *context, uint32_t node, uint32_t key, struct key_replicas *found) {
    const struct real *real = context;
    const struct history *history = real->run->history;
    if (!real->nodes[node].report.serves || history->newest_map > 1 || history->given.count > 1)
        return false;
    struct buffer name = {0};
    history_full_key(history, key, &name);
    const struct scenario_cluster *cluster = &real->scenario->cluster;
    const struct keyspace_config *keyspace = scenario_keyspace_of(cluster, buffer_bytes(&name));
    buffer_deinit(&name);
    struct node_set owners = history_owners_of(history, key);
    *found = (struct key_replicas){.was = owners,
                                   .will = owners,
                                   .of_partition = node_set_first(cluster->founder_count),
                                   .before = keyspace,
                                   .after = keyspace};
    return true;
}

static void place_keys(struct real *real) {
    struct run *run = real->run;
    struct buffer name = {0};
    struct key_standing standing;
    struct keyspace_config keyspaces[2];
    for (uint32_t key = 0; key < run->history->key_count; key++) {
        uint16_t *owners = run->owners + (size_t)key * NODE_REPLICAS_MAX;
        buffer_clear(&name);
        history_full_key(run->history, key, &name);
        truth_standing_by(run->history, real->map, buffer_bytes(&name), &standing, keyspaces);
        memset(owners, (uint8_t)NO_OWNER, NODE_REPLICAS_MAX * sizeof *owners);
        for (uint32_t i = 0; i < standing.owner_count; i++)
            owners[i] = (uint16_t)truth_node_of(run->history, standing.owners[i].id);
    }
    buffer_deinit(&name);
}

void real_truth_note_map(struct real *real, struct cluster_map *map) {
    struct run *run = real->run;
    struct instant now = real_world_now(real);
    if (map == NULL || !roll_is_current(run->roll, map)) {
        cluster_map_destroy(map);
        return;
    }
    cluster_map_destroy(real->map);
    real->map = map;
    uint64_t version = cluster_map_contents(map)->version, known = run->history->newest_map;
    for (uint32_t i = 0; i < real->scenario->cluster.node_count; i++)
        roll_note(run->roll, MAP_ADD, i, map);
    if (version <= 1)
        return;
    roll_hear(run->roll, map);
    if (version / MAP_FORCED_LEAP > known / MAP_FORCED_LEAP)
        oracle_note_forced_map(run->history, version - MAP_FORCED_LEAP);
    oracle_check_map(run->history, map, now);
    truth_note_map(run->history, map, true, now.nanoseconds);
    run_note_change(run);
    real_truth_disturb(real);
}

/* --- who is up -------------------------------------------------------------------------------- */

void real_truth_begin(struct real *real) {
    struct history *history = real->run->history;
    history->truth.uptime->context = real;
    history->truth.uptime->find_replicas = find_replicas;
    history->truth.uptime->check_refusal = NULL; /* it would look inside the nodes */
    history->requests->formed_at = 0;
    real->datings = memory_allocate_zeroed(history->key_count + 1, sizeof *real->datings);
    real->writes_seen = 1;
}

static void note_state(uint64_t *since, bool holds, uint64_t now) {
    *since = !holds ? UINT64_MAX : *since < now ? *since : now;
}

void real_truth_note_report(struct real_node *node) {
    struct run *run = node->real->run;
    struct node_uptime *record = &run->history->truth.uptime->nodes[node->index];
    const struct node_report *report = &node->report;
    uint64_t now = real_world_now(node->real).nanoseconds;
    injector_note_report(run->injector, node->index, report->serves && !node->was_told_to_stop,
                         report->map);
    injector_note_founding(run->injector, node->index, report->awaits_mark,
                           report->is_ready && report->out_of_sync == 0);
    if (report->awaits_mark && injector_node_has_mark(run->injector, node->index))
        operator_set_mark(node);
    note_state(&record->marked_since, report->serves && !report->awaits_mark, now);
    note_state(&record->ready_since, report->serves || record->ready_since != UINT64_MAX, now);
    note_state(&record->informed_since, report->is_ready && report->out_of_sync == 0, now);
    note_state(&record->whole_since, report->serves && report->out_of_sync == 0, now);
    /* It may come upon the damage at any time. */
    if (truth_disk_is_harmed(run->history, node->index))
        uptime_note_damage(run->history->truth.uptime, node->index, (struct instant){now});
}

void real_truth_disturb(struct real *real) {
    real->disturbed_at = real_world_now(real).nanoseconds;
    real->run->history->truth.calm_since = UINT64_MAX;
}

static bool is_well(const struct real *real) {
    const struct run *run = real->run;
    bool is = run->history->faults_active == 0 && run->history->obstacle == NULL &&
              real->admin.tool.process == 0;
    for (uint32_t i = 0; is && i < real->scenario->cluster.node_count; i++) {
        const struct node_report *report = &real->nodes[i].report;
        is = (run->roll != NULL && !roll_needs(run->roll, i)) ||
             (report->is_ready && report->members_down == 0 && report->out_of_sync == 0);
    }
    return is;
}

/* A link that a fault has killed is found dead within suspect_after. */
static void watch_calm(struct real *real) {
    struct truth *truth = &real->run->history->truth;
    uint64_t noticed = real->disturbed_at + real->run->cluster->node.suspect_after_min.nanoseconds;
    if (!is_well(real))
        real_truth_disturb(real);
    else if (truth->calm_since == UINT64_MAX && reports_are_fresh(real, noticed))
        truth->calm_since = real_world_now(real).nanoseconds;
}

/* --- writes ----------------------------------------------------------------------------------- */

static void expire(struct history *history, uint32_t id, uint64_t now) {
    if (action_is(history->writes[id].action, ACTION_VALUE))
        history_note_expired(history, id, now);
    history->updates->generations.keys[history->writes[id].key].expired_at = now;
}

static void note_write(struct real *real, uint32_t id, uint64_t now) {
    struct history *history = real->run->history;
    const struct write_record *write = &history->writes[id];
    uint8_t *dating = &real->datings[write->key];
    ledger_note_repeat(history, id);
    if (!write->is_update)
        ledger_note_repeat(history, write->previous);
    if (*dating == DATING_PASSED || (*dating != DATING_NONE && write->action == ACTION_KEEPTTL))
        expire(history, id, now);
    if (write->ttl == 0 && write->deadline == 0)
        return;
    uint64_t begun = real->scenario->world.epoch.milliseconds + write->begun / MILLISECOND;
    *LIST_ADD(&real->deadlines) =
        (struct guessed_deadline){write->deadline != 0 ? write->deadline : begun + write->ttl, id};
    *dating = *dating == DATING_NONE ? DATING_OF_VALUES : *dating;
}

static void pass_deadline(struct real *real, uint32_t id, uint64_t now) {
    struct history *history = real->run->history;
    const struct write_record *write = &history->writes[id];
    expire(history, id, now);
    if (!action_is(write->action, ACTION_DATES) || real->datings[write->key] == DATING_PASSED)
        return;
    real->datings[write->key] = DATING_PASSED;
    for (id = history->keys[write->key].last_write; id != 0; id = history->writes[id].previous)
        expire(history, id, now);
}

/* No reply can show a write before this has seen it: the world stands still while nodes work. */
void real_truth_tend(struct real *real, struct instant until) {
    struct history *history = real->run->history;
    uint64_t wall = real->scenario->world.epoch.milliseconds + until.nanoseconds / MILLISECOND + 1;
    uint32_t known = real->deadlines.count, kept = 0;
    watch_calm(real);
    for (; real->writes_seen < history->write_count; real->writes_seen++)
        note_write(real, real->writes_seen, until.nanoseconds);
    if (wall >= real->next_deadline) {
        real->next_deadline = UINT64_MAX;
        known = 0;
    }
    for (uint32_t i = kept = known; i < real->deadlines.count; i++) {
        struct guessed_deadline deadline = real->deadlines.items[i];
        if (deadline.at <= wall) {
            pass_deadline(real, deadline.write, until.nanoseconds);
            continue;
        }
        real->deadlines.items[kept++] = deadline;
        real->next_deadline = deadline.at < real->next_deadline ? deadline.at : real->next_deadline;
    }
    real->deadlines.count = kept;
}

/* --- at the end ------------------------------------------------------------------------------- */

static bool member_rests(struct real *real, const struct real_node *node) {
    struct run *run = real->run;
    const struct node_report *report = &node->report;
    struct violation *obstacle = NULL;
    if (!report->serves)
        obstacle = run_note_obstacle(run, "%s does not serve: %s", node->name, node->last_words);
    else if (report->losses > 0)
        obstacle = run_note_obstacle(run, "%s still reports a loss of data", node->name);
    else if (report->hints > 0 && run->cluster->node.handoff_interval.nanoseconds > 0)
        obstacle = run_note_obstacle(run, "%s still keeps %llu hints", node->name,
                                     (unsigned long long)report->hints);
    else if (real->map != NULL && cluster_map_contents(real->map)->version > 1 &&
             report->map != cluster_map_contents(real->map)->version)
        obstacle = run_note_obstacle(run, "%s does not go by the newest map", node->name);
    if (obstacle != NULL)
        obstacle->node = named(node->index);
    return obstacle == NULL;
}

static bool map_rests(struct real *real) {
    struct run *run = real->run;
    for (uint32_t i = 0; i < ADMINISTRATORS; i++) {
        if (administrator_is_done(run->administrators[i]))
            continue;
        struct buffer wish = {0};
        administrator_describe(run->administrators[i], &wish);
        run_note_obstacle(run, "an administrator still asks %.*s", (int)wish.size,
                          (const char *)wish.data);
        buffer_deinit(&wish);
        return false;
    }
    if (real->map == NULL)
        return true;
    const struct map_contents *map = cluster_map_contents(real->map);
    bool rests = map->next_keyspace_count == 0;
    for (uint32_t i = 0; i < map->member_count; i++)
        rests &= map->members[i].standing == STANDING_SERVING;
    for (uint32_t i = 0; i < map->partition_count; i++)
        rests &= map->partitions[i].next.count == 0;
    if (!rests)
        run_note_obstacle(run, "partitions still move, by map %llu",
                          (unsigned long long)map->version);
    return rests;
}

bool real_cluster_rests(void *context) {
    struct real *real = context;
    struct run *run = real->run;
    struct duration pause = duration_of_milliseconds(INSPECTION_PAUSE_MILLISECONDS);
    if (real->is_inspected)
        real->next_inspection = instant_after(real_world_now(real), pause).nanoseconds;
    real->is_inspected = false;
    bool rests = true;
    for (uint32_t i = 0; rests && i < real->scenario->cluster.node_count; i++)
        rests = !run_has_node(run, i) || member_rests(real, &real->nodes[i]);
    if (!rests || (run->roll != NULL && !map_rests(real))) {
        operator_note_waiting(real);
        return false;
    }
    uint64_t since = larger_of(real->admin.tool.ended, real->next_inspection);
    if (real->backup_tool.process != 0 || real->admin.tool.process != 0 ||
        !reports_are_fresh(real, larger_of(since, real->run->workload_end.nanoseconds)))
        return false;
    real->is_inspected = true;
    if (real->map == NULL || cluster_map_contents(real->map)->version <= 1)
        return true;
    const struct scenario_cluster *cluster =
        administrator_last_keyspaces(run->administrators[0], real->map);
    run->cluster = cluster == NULL ? run->cluster : cluster;
    place_keys(real);
    return true;
}
