#include "engine/node/shape/auto_commit.h"

#include "engine/base/hash.h"
#include "engine/base/mark.h"
#include "engine/base/text.h"
#include "engine/cluster/map/cluster_map_change.h"
#include "engine/node/core/core.h"
#include "engine/node/peers/peers.h"
#include "engine/node/replica/replica.h"
#include "engine/node/shape/shape.h"

void auto_commit_deinit(struct auto_commit *state) {
    LIST_DEINIT(&state->joiners);
    LIST_DEINIT(&state->answers);
}

static bool is_on(const struct node *node) {
    return node->config.auto_commit_after.nanoseconds > 0;
}

static struct instant fresh_until(struct instant time) {
    return instant_after(time, duration_of_seconds(AUTO_COMMIT_FRESH_SECONDS));
}

/* The map that the node goes by, if that has a plan and the setting is on. */
static const struct cluster_map *planned_map(const struct node *node) {
    const struct agreement *agreement = node->shape->agreement;
    const struct cluster_map *map = agreement == NULL ? NULL : agreement_map(agreement);
    if (!is_on(node) || map == NULL)
        return NULL;
    const struct map_contents *contents = cluster_map_contents(map);
    return contents->version == node->map && contents->staged_count > 0 ? map : NULL;
}

/* The same. All that was known of another map is forgotten. */
static const struct cluster_map *follow_plan(struct node *node) {
    struct auto_commit *state = &node->shape->auto_commit;
    const struct cluster_map *map = planned_map(node);
    if (map == NULL || cluster_map_digest(map) == state->digest)
        return map;
    auto_commit_deinit(state);
    *state = (struct auto_commit){.digest = cluster_map_digest(map), .since = node->now};
    for (uint32_t i = 0; i < cluster_map_contents(map)->staged_count; i++)
        *LIST_ADD(&state->joiners) = (struct planned_joiner){0};
    return map;
}

/* --- every member ----------------------------------------------------------------------------- */

bool auto_commit_hear_joiner(struct node *node, struct bytes name) {
    struct auto_commit *state = &node->shape->auto_commit;
    const struct cluster_map *map = follow_plan(node);
    for (uint32_t i = 0; map != NULL && i < state->joiners.count; i++) {
        if (!bytes_equal(cluster_map_contents(map)->staged[i].member.name, name))
            continue;
        MARK(node, JOINER_HEARD, .number = hash64(name));
        state->joiners.items[i].heard_until = fresh_until(node->now);
    }
    return is_on(node);
}

/* MEMBER_NONE when it reaches all. */
static uint32_t find_unreached(struct node *node) {
    for (uint32_t member = 0; members_next(node, &member); member++) {
        if (!is_self(node, member) && !peer_is_usable(node, member))
            return member;
    }
    return MEMBER_NONE;
}

static struct instant settled_at(const struct node *node) {
    return instant_after(node->shape->auto_commit.since, node->config.auto_commit_after);
}

/* Streaming needs memory, so a shortage gets time to pass. One that lasts is a reason to grow. */
static bool awaits_memory(const struct node *node) {
    enum { MEMORY_WAIT_SECONDS = 15 };
    struct instant until =
        instant_after(settled_at(node), duration_of_seconds(MEMORY_WAIT_SECONDS));
    return node->memory_is_short && instant_before(node->now, until);
}

/* Hints and full disks do not count: growing is what cures them. */
static enum plan_obstacle own_health(struct node *node) {
    struct store_figures store;
    store_figures(node->store, &store);
    if (node->phase != NODE_SERVING || !node->takes_clients)
        return PLAN_NOT_SERVING;
    enum store_condition disk = store_condition(node->store);
    if ((disk != STORE_CONDITION_SOUND && disk != STORE_CONDITION_FULL) || awaits_memory(node))
        return PLAN_CANNOT_STORE;
    if (store.damages > 0)
        return PLAN_DAMAGED;
    if (replica_trust(node)->out_of_sync > 0)
        return PLAN_OUT_OF_SYNC;
    return find_unreached(node) != MEMBER_NONE ? PLAN_CUT_OFF : PLAN_NONE;
}

/* The obstacle as a byte. Without one, a byte for each change of the plan: 1 if it was heard. */
static void put_answer(struct node *node, uint64_t digest, struct buffer *to) {
    const struct auto_commit *state = &node->shape->auto_commit;
    enum plan_obstacle obstacle = is_on(node) ? PLAN_OTHER_MAP : PLAN_SWITCHED_OFF;
    if (follow_plan(node) != NULL && state->digest == digest)
        obstacle = own_health(node);
    buffer_put_u8(to, (uint8_t)obstacle);
    for (uint32_t i = 0; obstacle == PLAN_NONE && i < state->joiners.count; i++)
        buffer_put_u8(to, instant_before(node->now, state->joiners.items[i].heard_until));
}

void auto_commit_answer(struct node *node, struct link_id link,
                        const struct peer_message *question) {
    struct buffer payload = {0};
    put_answer(node, question->digest, &payload);
    struct peer_message reply = {.kind = PEER_PLAN_CHECK_REPLY,
                                 .request = question->request,
                                 .digest = question->digest,
                                 .payload = buffer_bytes(&payload)};
    peer_reply(node, link, &reply);
    buffer_deinit(&payload);
}

/* What every member can see by itself. */
static struct plan_wait find_own_obstacle(struct node *node, const struct map_contents *map) {
    for (uint32_t i = 0; i < map->staged_count; i++) {
        if (map->staged[i].kind != MAP_ADD)
            return (struct plan_wait){.obstacle = PLAN_NOT_ONLY_JOINS};
    }
    for (uint32_t i = 0; i < map->member_count; i++) {
        const struct map_member *member = &map->members[i];
        if (member->standing != STANDING_SERVING)
            return (struct plan_wait){
                map_member_leaves(member) ? PLAN_STILL_LEAVES : PLAN_STILL_JOINS, member->name};
    }
    if (node->moving.phase != MOVING_NOT)
        return (struct plan_wait){.obstacle = PLAN_MOVES};
    uint32_t unreached = find_unreached(node);
    if (unreached != MEMBER_NONE)
        return (struct plan_wait){PLAN_SILENT, node->members[unreached].name};
    return (struct plan_wait){0};
}

/* --- the member that decides ------------------------------------------------------------------ */

static bool decides(const struct node *node, const struct map_contents *map) {
    return map->members[0].id == node->member_ids[node->self];
}

static bool take_answer(struct auto_commit *state, uint32_t place, struct bytes payload) {
    CHECK(place < state->answers.count && state->answers.items != NULL);
    if (payload.size == 0 || payload.data[0] > PLAN_CUT_OFF ||
        payload.size != 1 + (payload.data[0] == PLAN_NONE ? state->joiners.count : 0))
        return false;
    state->answers.items[place] = payload.data[0];
    for (size_t i = 1; i < payload.size; i++)
        state->joiners.items[i - 1].is_vouched_for |= payload.data[i] != 0;
    return true;
}

bool auto_commit_hear(struct node *node, uint32_t member, const struct peer_message *reply) {
    struct auto_commit *state = &node->shape->auto_commit;
    const struct cluster_map *map = follow_plan(node);
    if (map == NULL || !state->is_checking || reply->digest != state->digest ||
        reply->request != state->asked_at.nanoseconds)
        return true;
    uint16_t place = cluster_map_find(map, node->member_ids[member]);
    return place == MAP_MEMBER_NONE || take_answer(state, place, reply->payload);
}

static void begin_check(struct node *node, const struct map_contents *map) {
    struct auto_commit *state = &node->shape->auto_commit;
    MARK(node, PLAN_CHECK_BEGUN);
    state->is_checking = true;
    state->asked_at = node->now;
    state->answers.count = 0;
    for (uint32_t i = 0; i < map->member_count; i++)
        *LIST_ADD(&state->answers) = PLAN_SILENT;
    for (uint32_t i = 0; i < state->joiners.count; i++)
        state->joiners.items[i].is_vouched_for = false;
    struct buffer own = {0};
    put_answer(node, state->digest, &own);
    CHECK(take_answer(state, 0, buffer_bytes(&own)));
    buffer_deinit(&own);
    struct peer_message question = {
        .kind = PEER_PLAN_CHECK, .request = node->now.nanoseconds, .digest = state->digest};
    for (uint32_t member = 0; members_next(node, &member); member++) {
        if (!is_self(node, member))
            (void)peer_send(node, member, &question);
    }
}

static bool awaits_answers(const struct auto_commit *state) {
    return state->answers.items != NULL &&
           memchr(state->answers.items, PLAN_SILENT, state->answers.count) != NULL;
}

/* Members come first: one that is unwell does not say whom it has heard. */
static void end_check(struct auto_commit *state) {
    state->is_checking = false;
    state->found = PLAN_NONE;
    for (uint32_t i = 0; state->found == PLAN_NONE && i < state->answers.count; i++) {
        state->found = (enum plan_obstacle)state->answers.items[i];
        state->found_place = i;
    }
    for (uint32_t i = 0; state->found == PLAN_NONE && i < state->joiners.count; i++) {
        state->found = state->joiners.items[i].is_vouched_for ? PLAN_NONE : PLAN_JOINER_SILENT;
        state->found_place = i;
    }
}

static struct cluster_map *commit(struct auto_commit *state, const struct cluster_map *map) {
    struct buffer problem = {0};
    struct cluster_map *next = cluster_map_commit(map, &problem);
    buffer_deinit(&problem);
    if (next == NULL)
        state->found = PLAN_REFUSED;
    return next;
}

struct cluster_map *auto_commit_next_map(struct node *node) {
    struct auto_commit *state = &node->shape->auto_commit;
    const struct cluster_map *map = follow_plan(node);
    if (map == NULL || !decides(node, cluster_map_contents(map)))
        return NULL;
    if (instant_before(node->now, settled_at(node)) || node->phase != NODE_SERVING ||
        find_own_obstacle(node, cluster_map_contents(map)).obstacle != PLAN_NONE) {
        state->is_checking = false;
        state->found = PLAN_NONE;
        return NULL;
    }
    if (!state->is_checking)
        begin_check(node, cluster_map_contents(map));
    bool is_fresh = instant_before(node->now, fresh_until(state->asked_at));
    if (is_fresh && awaits_answers(state))
        return NULL;
    end_check(state);
    MARK_IF(node, state->found == PLAN_JOINER_SILENT, PLAN_WAITS_FOR_JOINER);
    MARK_IF(node, state->found != PLAN_NONE && state->found <= PLAN_SILENT, PLAN_WAITS_FOR_MEMBER);
    if (state->found != PLAN_NONE || !is_fresh)
        return NULL;
    MARK(node, AUTO_COMMIT_DUE);
    return commit(state, map);
}

/* --- in words --------------------------------------------------------------------------------- */

static struct plan_wait last_found(const struct auto_commit *state,
                                   const struct map_contents *map) {
    if (state->found == PLAN_NONE || state->found == PLAN_REFUSED)
        return (struct plan_wait){.obstacle = state->found};
    return (struct plan_wait){state->found, state->found == PLAN_JOINER_SILENT
                                                ? map->staged[state->found_place].member.name
                                                : map->members[state->found_place].name};
}

static void explain_progress(const struct node *node, bool is_followed, struct buffer *to) {
    struct duration left = node->config.auto_commit_after;
    if (is_followed && !instant_before(node->now, settled_at(node))) {
        text_append(to, "the members are being asked");
        return;
    }
    if (is_followed)
        left = duration_between(node->now, settled_at(node));
    text_append(to, "the plan must stay as it is for another ");
    text_append_u64(to, (left.nanoseconds - 1) / duration_of_seconds(1).nanoseconds + 1);
    text_append(to, " s");
}

void auto_commit_explain(struct node *node, struct buffer *to) {
#define AS_TEXT(name, text) text,
    static const char *const TEXTS[] = {PLAN_OBSTACLES(AS_TEXT)};
    const struct auto_commit *state = &node->shape->auto_commit;
    const struct cluster_map *map = planned_map(node);
    if (map == NULL)
        return;
    const struct map_contents *contents = cluster_map_contents(map);
    bool is_followed = cluster_map_digest(map) == state->digest;
    struct plan_wait wait = find_own_obstacle(node, contents);
    if (wait.obstacle == PLAN_NONE && is_followed)
        wait = last_found(state, contents);
    if (wait.obstacle != PLAN_NONE) {
        text_append_quoted(to, wait.name, MAP_NAME_MAX);
        text_append(to, TEXTS[wait.obstacle]);
    } else if (decides(node, contents)) {
        explain_progress(node, is_followed, to);
    } else {
        text_append_quoted(to, contents->members[0].name, MAP_NAME_MAX);
        text_append(to, " decides, if it has `auto_commit_after` too");
    }
}
