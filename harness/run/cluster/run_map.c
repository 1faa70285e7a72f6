#include "harness/run/run_internal.h"

#include "engine/cluster/agreement/agreement.h"
#include "engine/data/slot.h"
#include "engine/node/core/core.h"
#include "engine/node/core/members.h"
#include "harness/judge/truth/truth_notes.h"

#include <stdio.h>
#include <stdlib.h>

/* --- placement -------------------------------------------------------------------------------- */

uint32_t run_node_of_member(const struct run *run, const struct node *node, uint32_t member) {
    uint32_t found = truth_node_of(run->history, node->member_ids[member]);
    CHECK(found < run->scenario->cluster.node_count);
    return found;
}

struct node *run_any_member(const struct run *run) {
    for (uint32_t i = 0; i < run->scenario->cluster.node_count; i++) {
        if (run_has_node(run, i) && run->nodes[i].node != NULL)
            return run->nodes[i].node;
    }
    return NULL;
}

bool run_has_given_away(const void *context, uint32_t node, uint32_t key) {
    const struct run *run = context;
    const struct node *asked = run->nodes[node].node;
    /* A real node does not say when it drops a key, or comes upon damage. */
    if (run->setup.real != NULL)
        return run->history->newest_map > 1 || truth_disk_was_harmed(run->history, node);
    if (asked == NULL || node_map_version(asked) <= 1)
        return false;
    struct buffer text = {0};
    history_full_key(run->history, key, &text);
    bool owns = node_owns(asked, buffer_bytes(&text));
    buffer_deinit(&text);
    return !owns;
}

static struct node *member_with_newest_map(const struct run *run) {
    struct node *newest = run_any_member(run);
    for (uint32_t i = 0; i < run->scenario->cluster.node_count; i++) {
        struct node *node = run->nodes[i].node;
        if (run_has_node(run, i) && node != NULL &&
            node_map_version(node) > node_map_version(newest))
            newest = node;
    }
    return newest;
}

void run_place_keys(struct run *run) {
    /* Until the map changes, the placement is a pure function of the members, so any node that
     * never runs can tell it. */
    struct node *member = member_with_newest_map(run);
    bool is_changed = run->roll != NULL && member != NULL;
    struct node_config config = run->nodes[0].config;
    config.placement = run->scenario->cluster.node.placement; /* that of its birth */
    struct node *node = is_changed ? member : node_create(&config);
    const struct ring *ring = node_ring(node);
    uint32_t keys = run->history->key_count;
    size_t size = ((size_t)keys * NODE_REPLICAS_MAX + 1) * sizeof *run->owners;
    if (run->owners == NULL)
        run->owners = malloc(size);
    CHECK(run->owners != NULL);
    memset(run->owners, (uint8_t)NO_OWNER, size);
    struct buffer text = {0};
    for (uint32_t key = 0; key < keys; key++) {
        buffer_clear(&text);
        history_full_key(run->history, key, &text);
        uint16_t partition =
            partition_of_slot(slot_of_key(buffer_bytes(&text)), ring->partition_count);
        const uint16_t *list = ring_preference(node_ring_of(node, buffer_bytes(&text)), partition);
        uint32_t n = node_keyspace_of(node, buffer_bytes(&text))->n;
        for (uint32_t i = 0; i < n && i < ring->owners; i++)
            run->owners[(size_t)key * NODE_REPLICAS_MAX + i] =
                (uint16_t)run_node_of_member(run, node, list[i]);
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
bool run_map_is_stuck(const struct run *run) {
    const struct node *member = run_any_member(run);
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

/* While a member does not serve, its disk may have a newer map than all others. */
static void tell_newest_map(struct run *run) {
    const struct node *newest = NULL;
    for (uint32_t i = 0; i < run->scenario->cluster.node_count; i++) {
        const struct node *node = run->nodes[i].node;
        if (!roll_needs(run->roll, i))
            continue;
        if (node == NULL || node_phase(node) != NODE_SERVING)
            return;
        if (newest == NULL || node_map_version(node) > node_map_version(newest))
            newest = node;
    }
    if (newest == NULL)
        return;
    const struct agreement *agreement = node_agreement(newest);
    roll_hear_newest(run->roll, agreement == NULL ? NULL : agreement_map(agreement));
}

/* The administrators force a map then. */
void run_watch_voters(struct run *run) {
    if (run->roll == NULL)
        return;
    if (roll_has_any_forced_out(run->roll))
        tell_newest_map(run);
    roll_note_stuck(run->roll, run_map_is_stuck(run) || roll_awaits_force(run->roll));
}

/* A newcomer's partitions do not move before it is there, so they may rest for a moment. */
static bool members_change(struct run *run) {
    const struct agreement *agreement = node_agreement(run_any_member(run));
    const struct cluster_map *map = agreement == NULL ? NULL : agreement_map(agreement);
    for (uint32_t i = 0; map != NULL && i < cluster_map_contents(map)->member_count; i++) {
        const struct map_member *member = &cluster_map_contents(map)->members[i];
        if (member->standing == STANDING_SERVING)
            continue;
        run_note_obstacle(run, "%.*s still %s", (int)member->name.size,
                          (const char *)member->name.data,
                          map_member_leaves(member) ? "leaves" : "joins");
        return true;
    }
    return false;
}

static bool have_all_lost_the_map(const struct run *run) {
    struct node_set members = {0};
    for (uint32_t i = 0; i < run->scenario->cluster.node_count; i++)
        node_set_put(&members, i, roll_needs(run->roll, i));
    return truth_have_lost_map(run->history, members, roll_version(run->roll));
}

bool run_has_forgotten_a_removal(struct run *run) {
    const struct node *node = run->roll == NULL ? NULL : run_any_member(run);
    bool counts_one = false;
    if (node == NULL || !have_all_lost_the_map(run))
        return false;
    for (uint32_t member = 0; members_next(node, &member); member++)
        counts_one |=
            node_set_has(run->history->nodes_removed, run_node_of_member(run, node, member));
    return counts_one;
}

/* The cluster changes for as long as somebody wants it to, a member has yet to hear of a map, or
 * partitions move. */
bool run_map_is_changing(struct run *run) {
    if (roll_is_stuck(run->roll)) {
        if (roll_awaits_force(run->roll))
            run_note_obstacle(run, "`force_out` has destroyed nodes, and no map could be forced");
        else
            run_note_obstacle(run, "most voters have lost their disks, and no map could be forced");
        struct bytes why = roll_force_refusal(run->roll);
        size_t size = strlen(run->why_not);
        if (why.size > 0)
            (void)snprintf(run->why_not + size, sizeof run->why_not - size, ": %.*s", (int)why.size,
                           (const char *)why.data);
        return true;
    }
    for (uint32_t i = 0; i < ADMINISTRATORS; i++) {
        if (administrator_is_done(run->administrators[i]))
            continue;
        struct buffer wish = {0};
        administrator_describe(run->administrators[i], &wish);
        run_note_obstacle(run, "an administrator still asks %.*s", (int)wish.size,
                          (const char *)wish.data);
        buffer_deinit(&wish);
        return true;
    }
    uint64_t version = node_map_version(run_any_member(run));
    if (version < roll_version(run->roll) &&
        !history_excuses(run->history, EXCUSE_MAP_LOST, have_all_lost_the_map(run))) {
        run_note_obstacle(run, "map %llu was agreed on, and is not in force",
                          (unsigned long long)roll_version(run->roll));
        return true;
    }
    for (uint32_t i = 0; i < run->scenario->cluster.node_count; i++) {
        if (!run_has_node(run, i))
            continue;
        if (run->nodes[i].node == NULL) {
            run_note_obstacle(run, "%s has yet to start", run->scenario->cluster.nodes[i].name);
            return true;
        }
        uint64_t own = node_map_version(run->nodes[i].node);
        if (own == version && !node_moves(run->nodes[i].node))
            continue;
        run_note_obstacle(run,
                          own == version ? "partitions still move, by map %llu of %s"
                                         : "others do not go by map %llu of %s",
                          (unsigned long long)own, run->scenario->cluster.nodes[i].name);
        return true;
    }
    return members_change(run);
}

bool run_map_rests(struct run *run) {
    if (run->roll == NULL)
        return true;
    if (run_any_member(run) == NULL) {
        run_note_obstacle(run, "no member runs");
        return false;
    }
    const struct agreement *agreement = node_agreement(run_any_member(run));
    const struct scenario_cluster *cluster = administrator_last_keyspaces(
        run->administrators[0], agreement == NULL ? NULL : agreement_map(agreement));
    run->cluster = cluster == NULL ? run->cluster : cluster;
    if (run_map_is_changing(run))
        return false;
    run_place_keys(run);
    return true;
}
