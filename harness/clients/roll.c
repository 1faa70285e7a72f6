#include "harness/clients/roll.h"

#include "engine/base/hash.h"
#include "engine/base/list.h"
#include "engine/base/text.h"
#include "engine/cluster/map/cluster_map_change.h"
#include "engine/cluster/map/cluster_map_draft.h"
#include "engine/cluster/map/cluster_map_rules.h"

#include <stdlib.h>

enum membership_state { OUTSIDE, LET_IN, INSIDE, LEAVING, GONE };

struct roll {
    const struct scenario *scenario;
    enum membership_state members[SCENARIO_NODES_MAX];
    bool is_lost[SCENARIO_NODES_MAX], is_forced_out[SCENARIO_NODES_MAX];
    bool was_forced_out[SCENARIO_NODES_MAX]; /* also if an empty machine has taken its place */
    bool was_last_there[SCENARIO_NODES_MAX]; /* Its data centre was given up with it. */
    bool is_serving[SCENARIO_NODES_MAX];     /* by the newest map that was heard of */
    bool awaits_force;
    uint32_t heir;
    struct buffer refusal; /* of the last forced map */
    struct buffer map; /* the newest that was noted, or removed somebody */
    uint64_t version;
    uint64_t version_heard; /* of the newest that any node has gone by */
    uint64_t removal;       /* of the newest that removed somebody */
    bool is_stuck;
    LIST_OF(uint64_t) asked_for;        /* digests */
};

struct roll *roll_create(const struct scenario *scenario) {
    struct roll *roll = calloc(1, sizeof *roll);
    CHECK(roll != NULL);
    roll->scenario = scenario;
    for (uint32_t i = 0; i < scenario->cluster.founder_count; i++) {
        roll->members[i] = INSIDE;
        roll->is_serving[i] = true;
    }
    return roll;
}

void roll_destroy(struct roll *roll) {
    if (roll == NULL)
        return;
    buffer_deinit(&roll->map);
    buffer_deinit(&roll->refusal);
    LIST_DEINIT(&roll->asked_for);
    free(roll);
}

uint64_t roll_version(const struct roll *roll) {
    return roll->version;
}

bool roll_is_current(const struct roll *roll, const struct cluster_map *map) {
    return cluster_map_contents(map)->version >= roll->version;
}

static uint16_t place_of(const struct roll *roll, const struct cluster_map *map, uint32_t node) {
    return cluster_map_find(map, hash64(bytes_of_text(roll->scenario->cluster.nodes[node].name)));
}

static bool is_leaving(const struct cluster_map *map, uint16_t member) {
    return member == MAP_MEMBER_NONE ||
           map_member_leaves(&cluster_map_contents(map)->members[member]);
}

static void keep(struct roll *roll, const struct cluster_map *map) {
    if (!roll_is_current(roll, map))
        return;
    buffer_clear(&roll->map);
    buffer_append(&roll->map, cluster_map_bytes(map));
    roll->version = cluster_map_contents(map)->version;
}

void roll_note(struct roll *roll, enum map_change_kind kind, uint32_t node,
               const struct cluster_map *map) {
    uint16_t member = place_of(roll, map, node);
    enum membership_state *state = &roll->members[node];
    keep(roll, map);
    if (kind == MAP_ADD && *state == OUTSIDE && member != MAP_MEMBER_NONE)
        *state = LET_IN;
    if (kind == MAP_REMOVE && is_leaving(map, member) && *state != OUTSIDE && *state != GONE)
        *state = LEAVING;
    if (kind == MAP_GIVE_UP && !is_leaving(map, member)) {
        roll->is_lost[node] = false;
        *state = LET_IN;
    }
}

void roll_lose(struct roll *roll, uint32_t node) {
    roll->is_lost[node] = true;
}

bool roll_has_lost(const struct roll *roll, uint32_t node) {
    return roll->is_lost[node];
}

void roll_replace_lost(struct roll *roll) {
    for (uint32_t i = 0; i < roll->scenario->cluster.node_count; i++)
        roll->is_lost[i] = roll->is_forced_out[i];
}

static void start_empty(struct roll *roll, uint32_t node) {
    roll->is_forced_out[node] = roll->is_lost[node] = false;
    roll->members[node] = LET_IN;
}

/* No forced map can do without a serving member. Then empty machines take the places of the lost
 * ones, as the command advises. */
static void choose_heir(struct roll *roll) {
    uint32_t count = roll->scenario->cluster.node_count;
    for (uint32_t i = 0; i < count; i++) {
        if (roll->is_serving[i] && !roll->is_forced_out[i]) {
            roll->heir = i;
            return;
        }
    }
    for (uint32_t i = 0; i < count; i++) {
        if (roll->is_forced_out[i] && roll->is_serving[i])
            start_empty(roll, i);
    }
}

static void note_serving(struct roll *roll, const struct cluster_map *map) {
    for (uint32_t i = 0; i < roll->scenario->cluster.node_count; i++) {
        uint16_t member = place_of(roll, map, i);
        roll->is_serving[i] =
            member != MAP_MEMBER_NONE &&
            cluster_map_contents(map)->members[member].standing == STANDING_SERVING;
    }
}

void roll_force_out(struct roll *roll, uint32_t node) {
    roll->is_forced_out[node] = roll->was_forced_out[node] = roll->awaits_force = true;
    choose_heir(roll);
}

bool roll_is_forced_out(const struct roll *roll, uint32_t node) {
    return roll->is_forced_out[node];
}

bool roll_has_forced_out(const struct roll *roll, struct bytes datacentre) {
    bool has = false;
    for (uint32_t i = 0; i < roll->scenario->cluster.node_count; i++)
        has |= roll->was_last_there[i] &&
               bytes_equal(bytes_of_text(roll->scenario->cluster.nodes[i].datacentre), datacentre);
    return has;
}

/* A command that has named the node may succeed after an empty machine has taken its place. */
static bool is_given_up_late(const struct roll *roll, const struct cluster_map *map,
                             uint32_t node) {
    uint16_t member = place_of(roll, map, node);
    return roll->was_forced_out[node] && !roll->is_forced_out[node] && member != MAP_MEMBER_NONE &&
           cluster_map_contents(map)->members[member].standing == STANDING_LOST;
}

static void note_lost_centres(struct roll *roll, const struct cluster_map *map, bool ends_wait) {
    const struct map_contents *forced = cluster_map_contents(map);
    for (uint32_t i = 0; i < roll->scenario->cluster.node_count; i++) {
        struct bytes datacentre = bytes_of_text(roll->scenario->cluster.nodes[i].datacentre);
        bool is_empty = (ends_wait && roll->is_forced_out[i]) || is_given_up_late(roll, map, i);
        for (uint32_t j = 0; is_empty && j < forced->member_count; j++)
            is_empty &= forced->members[j].standing == STANDING_LOST ||
                        !bytes_equal(forced->members[j].datacentre, datacentre);
        roll->was_last_there[i] |= is_empty;
    }
}

uint32_t roll_heir(const struct roll *roll) {
    return roll->heir;
}

bool roll_awaits_force(const struct roll *roll) {
    return roll->awaits_force;
}

void roll_hear(struct roll *roll, const struct cluster_map *map) {
    if (cluster_map_contents(map)->version <= roll->version_heard)
        return;
    roll->version_heard = cluster_map_contents(map)->version;
    bool removes = false, has_awaited_force = roll->awaits_force;
    roll->awaits_force = false;
    for (uint32_t i = 0; i < roll->scenario->cluster.node_count; i++) {
        uint64_t id = hash64(bytes_of_text(roll->scenario->cluster.nodes[i].name));
        uint16_t member = cluster_map_find(map, id);
        roll->awaits_force |= roll->is_forced_out[i] && cluster_map_keeps(map, id);
        if (cluster_map_is_banned(map, id)) {
            removes |= roll->members[i] != GONE;
            roll->members[i] = GONE;
        } else if (member != MAP_MEMBER_NONE && is_leaving(map, member)) {
            roll->members[i] = LEAVING;
        } else if (member != MAP_MEMBER_NONE && roll->members[i] >= LEAVING &&
                   !roll->is_forced_out[i]) {
            /* A forced map has dropped its removal. */
            roll->members[i] = LET_IN;
        }
    }
    note_serving(roll, map);
    if (roll->awaits_force)
        choose_heir(roll);
    note_lost_centres(roll, map, has_awaited_force && !roll->awaits_force);
    roll->is_stuck &= !has_awaited_force || roll->awaits_force;
    if (removes)
        roll->removal = roll->version_heard;
}

bool roll_has_any_forced_out(const struct roll *roll) {
    bool has = false;
    for (uint32_t i = 0; i < roll->scenario->cluster.node_count; i++)
        has |= roll->is_forced_out[i];
    return has;
}

void roll_hear_newest(struct roll *roll, const struct cluster_map *map) {
    if (roll->version_heard <= (map == NULL ? 1 : cluster_map_contents(map)->version))
        return;
    roll->version_heard = 0;
    if (map != NULL)
        roll_hear(roll, map);
    for (uint32_t i = 0; map == NULL && i < roll->scenario->cluster.founder_count; i++)
        roll->awaits_force |= roll->is_forced_out[i];
}

void roll_hear_synced(struct roll *roll, const struct cluster_map *map) {
    if (roll->version < roll->removal && cluster_map_contents(map)->version >= roll->removal)
        keep(roll, map);
}

void roll_note_stuck(struct roll *roll, bool is_stuck) {
    roll->is_stuck = is_stuck;
}

bool roll_is_stuck(const struct roll *roll) {
    return roll->is_stuck;
}

/* Whether a data centre would keep some hosts, but fewer than a keyspace has replicas there. */
static bool leaves_too_few_hosts(const struct roll *roll, const struct cluster_map *map) {
    struct map_contents draft = map_draft_of(map);
    for (uint32_t i = 0; i < roll->scenario->cluster.node_count; i++) {
        if (roll->is_forced_out[i] && place_of(roll, map, i) != MAP_MEMBER_NONE)
            draft.members[place_of(roll, map, i)].standing = STANDING_LOST;
    }
    uint32_t count;
    const struct keyspace_config *keyspaces = map_target_keyspaces(&draft, &count);
    bool are_too_few = false;
    for (uint32_t i = 0; i < count; i++) {
        for (uint32_t j = 0; j < keyspaces[i].centres.count; j++) {
            const struct centre *centre = &keyspaces[i].centres.list[j];
            uint32_t hosts = map_hosts_in(&draft, centre->name);
            are_too_few |= hosts > 0 && hosts < centre->n;
        }
    }
    map_draft_deinit(&draft);
    return are_too_few;
}

/* A node that lags behind shows members that have been given up since. */
void roll_keep_enough_hosts(struct roll *roll, const struct cluster_map *map) {
    if (cluster_map_contents(map)->version < roll->version_heard ||
        !leaves_too_few_hosts(roll, map))
        return;
    for (uint32_t i = 0; i < roll->scenario->cluster.node_count; i++) {
        if (roll->is_forced_out[i] && !is_leaving(map, place_of(roll, map, i)))
            start_empty(roll, i);
    }
}

void roll_prepare_force(struct roll *roll, const struct cluster_map *map) {
    struct map_fate fates[SCENARIO_NODES_MAX] = {0};
    for (uint32_t i = 0; i < roll->scenario->cluster.node_count; i++) {
        uint16_t member = place_of(roll, map, i);
        if (member == MAP_MEMBER_NONE)
            continue;
        fates[member] =
            (struct map_fate){.is_lost = roll->is_forced_out[i], .is_heir = i == roll_heir(roll)};
        if (roll->members[i] == OUTSIDE)
            roll_note(roll, MAP_ADD, i, map);
    }
    struct buffer problem = {0};
    struct cluster_map *forced = cluster_map_force(map, fates, &problem);
    /* The newest map may have been destroyed with the nodes. */
    if (forced == NULL && roll->awaits_force) {
        note_serving(roll, map);
        choose_heir(roll);
        roll_keep_enough_hosts(roll, map);
    }
    cluster_map_destroy(forced);
    buffer_deinit(&problem);
}

/* If empty machines have taken all places, the command may find nothing to force, and no new map
 * ends the wait. */
void roll_note_force_refusal(struct roll *roll, struct bytes sentence) {
    roll->awaits_force &= roll_has_any_forced_out(roll);
    buffer_clear(&roll->refusal);
    buffer_append(&roll->refusal, sentence);
}

struct bytes roll_force_refusal(const struct roll *roll) {
    return buffer_bytes(&roll->refusal);
}

void roll_note_asked_for(struct roll *roll, const struct cluster_map *map) {
    if (!roll_was_asked_for(roll, map))
        *LIST_ADD(&roll->asked_for) = cluster_map_digest(map);
}

bool roll_was_asked_for(const struct roll *roll, const struct cluster_map *map) {
    bool was = false;
    for (uint32_t i = 0; i < roll->asked_for.count; i++)
        was |= roll->asked_for.items[i] == cluster_map_digest(map);
    return was;
}

bool roll_is_outside(const struct roll *roll, uint32_t node) {
    return roll->members[node] == OUTSIDE;
}

bool roll_has_member(const struct roll *roll, uint32_t node) {
    return roll->members[node] == INSIDE && !roll->is_lost[node];
}

bool roll_needs(const struct roll *roll, uint32_t node) {
    return (roll->members[node] == INSIDE || roll->members[node] == LEAVING) &&
           !roll->is_lost[node];
}

bool roll_lets_run(const struct roll *roll, uint32_t node) {
    return roll->members[node] >= INSIDE && !roll->is_lost[node];
}

bool roll_next_newcomer(struct roll *roll, uint32_t *node) {
    for (uint32_t i = 0; i < roll->scenario->cluster.node_count; i++) {
        if (roll->members[i] != LET_IN)
            continue;
        roll->members[i] = INSIDE;
        *node = i;
        return true;
    }
    return false;
}

struct bytes roll_map(const struct roll *roll) {
    return buffer_bytes(&roll->map);
}
