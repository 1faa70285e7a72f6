#include "harness/run/run_internal.h"

#include "engine/base/text.h"
#include "engine/cluster/agreement.h"
#include "engine/data/slot.h"
#include "engine/node/core/members.h"
#include "harness/run/run_report.h"

#include <stdio.h>
#include <stdlib.h>

enum { LOOK_EVERY_MILLISECONDS = 200, INSPECTION_SILENCE_SECONDS = 30, NO_OWNER = 0xff };

/* --- placement -------------------------------------------------------------------------------- */

/* The index in the scenario of a member that the ring counts. */
static uint32_t node_of_member(const struct run *run, const struct node *node, uint32_t member) {
    struct bytes name = node_member(node, member)->name;
    uint32_t found = 0;
    while (!bytes_equal(bytes_of_text(run->cluster->nodes[found].name), name))
        found++;
    return found;
}

/* A member that runs and does not leave; null: there is none. */
static struct node *any_member(const struct run *run) {
    for (uint32_t i = 0; i < run->scenario->cluster.node_count; i++) {
        if (run_has_node(run, i) && run->nodes[i].node != NULL)
            return run->nodes[i].node;
    }
    return NULL;
}

bool run_has_given_away(const void *context, uint32_t node, uint32_t key) {
    const struct run *run = context;
    const struct node *asked = run->nodes[node].node;
    if (asked == NULL || node_map_version(asked) <= 1)
        return false;
    struct buffer text = {0};
    history_key_text(run->history, key, &text);
    bool owns = node_owns(asked, buffer_bytes(&text));
    buffer_deinit(&text);
    return !owns;
}

void run_place_keys(struct run *run) {
    /* Until the map changes, the placement is a pure function of the members, so any node that
     * never runs can tell it. */
    struct node *member = any_member(run);
    bool is_changed = run->roll != NULL && member != NULL;
    struct node *node = is_changed ? member : node_create(&run->nodes[0].config);
    const struct ring *ring = node_ring(node);
    uint32_t keys = run->history->key_count;
    if (run->owners == NULL)
        run->owners = malloc((size_t)keys * NODE_REPLICAS_MAX + 1);
    CHECK(run->owners != NULL);
    memset(run->owners, NO_OWNER, (size_t)keys * NODE_REPLICAS_MAX + 1);
    struct buffer text = {0};
    for (uint32_t key = 0; key < keys; key++) {
        buffer_clear(&text);
        history_key_text(run->history, key, &text);
        uint16_t partition =
            partition_of_slot(slot_of_key(buffer_bytes(&text)), ring->partition_count);
        const uint16_t *list = ring_preference(ring, partition);
        uint32_t n = node_keyspace_of(node, buffer_bytes(&text))->n;
        for (uint32_t i = 0; i < n && i < ring->owners; i++)
            run->owners[(size_t)key * NODE_REPLICAS_MAX + i] =
                (uint8_t)node_of_member(run, node, list[i]);
    }
    buffer_deinit(&text);
    if (!is_changed)
        node_destroy(node);
}

/* --- agreement -------------------------------------------------------------------------------- */

static const struct agreement *agreement_of(const struct run *run, uint32_t node) {
    return run->nodes[node].node == NULL ? NULL : node_agreement(run->nodes[node].node);
}

/* Whether most of those who decide on the next map have lost their disks since they decided on this
 * one. Then only a forced map can follow. The founding map all founders together can change,
 * whatever disks they have. */
static bool map_is_stuck(const struct run *run) {
    const struct node *member = any_member(run);
    const struct agreement *agreement = member == NULL ? NULL : node_agreement(member);
    const struct cluster_map *map = agreement == NULL ? NULL : agreement_map(agreement);
    uint16_t voters[MAP_VOTERS_MAX];
    if (map == NULL || cluster_map_contents(map)->version == 1)
        return false;
    uint32_t count = cluster_map_voters(map, voters), lost = 0;
    for (uint32_t i = 0; i < count; i++) {
        const struct map_member *voter = &cluster_map_contents(map)->members[voters[i]];
        uint32_t node = 0;
        while (!bytes_equal(bytes_of_text(run->cluster->nodes[node].name), voter->name))
            node++;
        lost += agreement_of(run, node) != NULL &&
                agreement_life(agreement_of(run, node)) != voter->life;
    }
    return lost * 2 > count;
}

/* The administrators force a map then. They ask each node for the life of its disk. */
static void watch_voters(struct run *run) {
    uint64_t lives[SCENARIO_NODES_MAX] = {0};
    if (run->roll == NULL)
        return;
    bool is_stuck = map_is_stuck(run);
    for (uint32_t i = 0; is_stuck && i < run->scenario->cluster.node_count; i++) {
        struct node_figures figures = {0};
        if (run->nodes[i].node != NULL)
            node_figures(run->nodes[i].node, &figures);
        lives[i] = figures.map_life;
    }
    roll_note_stuck(run->roll, is_stuck ? lives : NULL);
}

/* Their keys are named only when the time is over, because that takes a look at the disk. */
static void complain_of_hints(struct run *run, uint32_t node, uint64_t count, bool is_over) {
    struct buffer text = {0};
    append_format(&text, "n%u still keeps %llu hint%s", node + 1, (unsigned long long)count,
                  count == 1 ? "" : "s");
    if (is_over)
        run_name_hints(run, node, &text);
    snprintf(run->why_not, sizeof run->why_not, "%.*s", (int)text.size, (const char *)text.data);
    buffer_deinit(&text);
}

static bool nodes_serve(struct run *run, bool is_over) {
    for (uint32_t i = 0; i < run->scenario->cluster.node_count; i++) {
        struct node *node = run->nodes[i].node;
        if (!run_has_node(run, i))
            continue;
        if (node == NULL) {
            struct bytes reason = world_host_halt_reason(run->world, i);
            snprintf(run->why_not, sizeof run->why_not, "n%u has given up: %.*s", i + 1,
                     (int)reason.size, (const char *)reason.data);
            return false;
        }
        if (node_phase(node) != NODE_SERVING) {
            snprintf(run->why_not, sizeof run->why_not, "n%u does not serve yet", i + 1);
            return false;
        }
        struct node_figures figures;
        node_figures(node, &figures);
        uint64_t hints = figures.hints_pending;
        /* With handoff off, hints are never delivered. Then the run waits only until the owners
         * agree. */
        if (hints > 0 && run->cluster->node.handoff_interval.nanoseconds > 0) {
            complain_of_hints(run, i, hints, is_over);
            return false;
        }
    }
    return true;
}

/* Every owner has the same tree over each partition. The first n of the list own it; keyspaces with
 * fewer replicas make the trees of a partition's later owners differ, so those are compared by key
 * only. */
static bool trees_agree(struct run *run) {
    const struct scenario_cluster *cluster = run->cluster;
    for (uint32_t i = 1; i < cluster->node.keyspace_count; i++) {
        if (cluster->keyspaces[i].n != cluster->keyspaces[0].n)
            return true;
    }
    const struct ring *ring = node_ring(any_member(run));
    for (uint32_t partition = 0; partition < ring->partition_count; partition++) {
        const uint16_t *list = ring_preference(ring, (uint16_t)partition);
        uint64_t first = 0;
        uint32_t first_node = 0;
        for (uint32_t i = 0; i < cluster->keyspaces[0].n && i < ring->owners; i++) {
            uint32_t node = node_of_member(run, any_member(run), list[i]);
            if (run->nodes[node].node == NULL) {
                snprintf(run->why_not, sizeof run->why_not, "n%u owns partition %u and is down",
                         node + 1, partition);
                return false;
            }
            uint64_t root = node_partition_root(run->nodes[node].node, (uint16_t)partition);
            if (i > 0 && root != first) {
                snprintf(run->why_not, sizeof run->why_not,
                         "n%u and n%u have different trees over partition %u", first_node + 1,
                         node + 1, partition);
                run->unlike_nodes[0] = first_node;
                run->unlike_nodes[1] = node;
                run->unlike_partition = partition;
                return false;
            }
            first = root;
            first_node = node;
        }
    }
    return true;
}

/* A newcomer's partitions do not move before it is there, so they may rest for a moment. */
static bool members_change(struct run *run) {
    const struct agreement *agreement = node_agreement(any_member(run));
    const struct cluster_map *map = agreement == NULL ? NULL : agreement_map(agreement);
    for (uint32_t i = 0; map != NULL && i < cluster_map_contents(map)->member_count; i++) {
        const struct map_member *member = &cluster_map_contents(map)->members[i];
        if (member->standing == STANDING_SERVING)
            continue;
        snprintf(run->why_not, sizeof run->why_not, "%.*s still %s", (int)member->name.size,
                 (const char *)member->name.data, map_member_leaves(member) ? "leaves" : "joins");
        return true;
    }
    return false;
}

/* The cluster changes for as long as somebody wants it to, a member has yet to hear of a map, or
 * partitions move. */
static bool map_is_changing(struct run *run) {
    if (roll_is_stuck(run->roll)) {
        snprintf(run->why_not, sizeof run->why_not,
                 "most voters have lost their disks, and no map could be forced");
        return true;
    }
    for (uint32_t i = 0; i < ADMINISTRATORS; i++) {
        if (administrator_is_done(run->administrators[i]))
            continue;
        struct buffer wish = {0};
        administrator_describe(run->administrators[i], &wish);
        snprintf(run->why_not, sizeof run->why_not, "an administrator still asks %.*s",
                 (int)wish.size, (const char *)wish.data);
        buffer_deinit(&wish);
        return true;
    }
    uint64_t version = node_map_version(any_member(run));
    if (version < roll_version(run->roll)) {
        snprintf(run->why_not, sizeof run->why_not, "map %llu was agreed on, and is not in force",
                 (unsigned long long)roll_version(run->roll));
        return true;
    }
    for (uint32_t i = 0; i < run->scenario->cluster.node_count; i++) {
        if (!run_has_node(run, i))
            continue;
        if (run->nodes[i].node == NULL) {
            snprintf(run->why_not, sizeof run->why_not, "n%u has yet to start", i + 1);
            return true;
        }
        uint64_t own = node_map_version(run->nodes[i].node);
        if (own == version && !node_moves(run->nodes[i].node))
            continue;
        snprintf(run->why_not, sizeof run->why_not,
                 own == version ? "partitions still move, by map %llu of n%u"
                                : "others do not go by map %llu of n%u",
                 (unsigned long long)own, i + 1);
        return true;
    }
    return members_change(run);
}

/* When the map rests, the keys are placed by it. */
static bool map_rests(struct run *run) {
    if (run->roll == NULL)
        return true;
    if (any_member(run) == NULL) {
        snprintf(run->why_not, sizeof run->why_not, "no member runs");
        return false;
    }
    const struct scenario_cluster *cluster = administrator_last_keyspaces(run->administrators[0]);
    run->cluster = cluster == NULL ? run->cluster : cluster;
    if (map_is_changing(run))
        return false;
    run_place_keys(run);
    return true;
}

static bool clients_rest(struct run *run) {
    for (uint32_t i = 0; i < run->client_count; i++) {
        if (!run->clients[i].is_idle) {
            snprintf(run->why_not, sizeof run->why_not, "a client still waits for an answer");
            return false;
        }
    }
    return true;
}

/* Asks every owner of every key, for as long as they answer. */
static bool inspect(struct run *run, struct instant until) {
    struct duration silence = duration_of_seconds(INSPECTION_SILENCE_SECONDS);
    inspector_begin(run->inspector);
    while (!inspector_is_done(run->inspector) && !run->history->verdict.failed &&
           instant_before(world_now(run->world), until) &&
           instant_before(world_now(run->world),
                          instant_after(inspector_last_answer(run->inspector), silence)))
        run_on(run, instant_after(world_now(run->world), duration_of_milliseconds(20)));
    uint32_t key;
    if (!inspector_is_done(run->inspector)) {
        snprintf(run->why_not, sizeof run->why_not, "not every owner said what it holds");
        return false;
    }
    if (inspector_agrees(run->inspector, &key))
        return true;
    struct buffer text = {0};
    inspector_describe(run->inspector, key, &text);
    snprintf(run->why_not, sizeof run->why_not, "%.*s", (int)text.size, (const char *)text.data);
    buffer_deinit(&text);
    return false;
}

/* The last reason says that hints are left or trees differ, but not of which keys. */
static void name_keys(struct run *run, struct instant until) {
    enum { NAMED_MAX = 5 };
    if (!nodes_serve(run, true) || trees_agree(run))
        return;
    struct buffer text = {0};
    text_append(&text, run->why_not);
    uint32_t count = 0;
    bool agree = inspect(run, until);
    for (uint32_t key = 0; !agree && key < run->history->key_count; key++) {
        if (!inspector_is_done(run->inspector) || inspector_agrees_on(run->inspector, key))
            continue;
        if (count < NAMED_MAX) {
            text_append(&text, count == 0 ? "; their owners differ on " : ", ");
            history_key_text(run->history, key, &text);
        }
        count++;
    }
    if (count > NAMED_MAX)
        append_format(&text, " and %u more keys", count - NAMED_MAX);
    for (uint32_t i = 0; agree && i < 2; i++) {
        if (run->nodes[run->unlike_nodes[i]].node != NULL)
            run_name_unsummed(run, run->unlike_nodes[i], run->unlike_partition, &text);
    }
    snprintf(run->why_not, sizeof run->why_not, "%.*s", (int)text.size, (const char *)text.data);
    buffer_deinit(&text);
}

bool run_converge(struct run *run, struct instant until) {
    struct instant limit = instant_after((struct instant){run->scenario->duration.nanoseconds},
                                         run->scenario->converge_within);
    struct instant end = instant_earlier(limit, until);
    if (run->cluster != &run->scenario->cluster)
        run_place_keys(run);
    while (instant_before(world_now(run->world), end) && !run->history->verdict.failed) {
        struct instant next =
            instant_after(world_now(run->world), duration_of_milliseconds(LOOK_EVERY_MILLISECONDS));
        run_on(run, instant_earlier(next, end));
        injector_watch(run->injector);
        /* First, because the others keep hints for them. */
        run_start_newcomers(run);
        run->counts_wrongly = false;
        watch_voters(run);
        if (!clients_rest(run) || !nodes_serve(run, false) || !map_rests(run) ||
            !run_holds_nothing(run) || !run_keeps_no_moved_keys(run) || !trees_agree(run))
            continue;
        uint64_t agreed_at = world_now(run->world).nanoseconds;
        if (!inspect(run, until))
            continue;
        run->counts_wrongly = !run_counts_keys(run);
        if (!run->counts_wrongly) {
            run->history->figures[FIGURE_CONVERGED_AFTER_MILLISECONDS] =
                (agreed_at - run->scenario->duration.nanoseconds) / 1000000;
            return !run->history->verdict.failed;
        }
    }
    if (run->history->verdict.failed || !instant_before(world_now(run->world), until))
        return false;
    /* The owners agree, and only count the keys wrongly. run_judge() reports that, after the
     * oracles that can say more. */
    if (run->counts_wrongly)
        return true;
    struct instant late = world_now(run->world);
    name_keys(run, until);
    history_fail(run->history, ORACLE_CONVERGENCE, late,
                 "the cluster did not converge within %.3f s after the last fault: %s",
                 (double)run->scenario->converge_within.nanoseconds / 1e9, run->why_not);
    /* Where agreement in time is not expected, everything else is judged all the same. */
    if (!run->history->verdict.failed)
        (void)inspect(run, until);
    return !run->history->verdict.failed && instant_before(world_now(run->world), until);
}

/* --- serving again ---------------------------------------------------------------------------- */

/* A partition of which data was lost counts towards reads only when it has been compared with all
 * its owners, and one with a single owner may never be whole again. */
static bool may_be_asked(const struct run *run) {
    const struct scenario_cluster *cluster = run->cluster;
    bool heals = cluster->node.anti_entropy_interval.nanoseconds > 0;
    for (uint32_t i = 0; i < cluster->node.keyspace_count; i++)
        heals &= cluster->keyspaces[i].n > 1 && cluster->node_count > 1;
    return run->history->expects_answers && (heals || !run->history->data_was_lost);
}

bool run_visit(struct run *run, struct instant until) {
    enum { VISIT_SECONDS_MAX = 30, EXCHANGES = 6 };
    uint64_t exchange = run->scenario->cluster.node.anti_entropy_interval.nanoseconds;
    struct duration patience = {duration_of_seconds(VISIT_SECONDS_MAX).nanoseconds +
                                (run->history->data_was_lost ? EXCHANGES * exchange : 0)};
    struct instant end = instant_after(world_now(run->world), patience);
    if (!may_be_asked(run))
        return true;
    visitor_begin(run->visitor);
    world_start_host(run->world, run_visitor_host(run));
    while (!visitor_is_done(run->visitor) &&
           instant_before(world_now(run->world), instant_earlier(end, until)))
        world_run_until(run->world,
                        instant_after(world_now(run->world), duration_of_milliseconds(10)));
    if (visitor_is_done(run->visitor))
        return true;
    struct buffer text = {0};
    visitor_complaint(run->visitor, &text);
    if (!instant_before(world_now(run->world), end))
        history_fail(
            run->history, ORACLE_AVAILABILITY, world_now(run->world),
            "nothing has been wrong for %.3f s, and requests still fail %.*s",
            (double)(world_now(run->world).nanoseconds - run->scenario->duration.nanoseconds) / 1e9,
            (int)text.size, (const char *)text.data);
    buffer_deinit(&text);
    return run->scenario->expect.modes[ORACLE_AVAILABILITY] != ORACLE_CHECKED;
}
