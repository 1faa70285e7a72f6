#include "engine/cluster/map/cluster_map_plan.h"

#include "engine/base/text.h"
#include "engine/cluster/map/cluster_map_draft.h"
#include "engine/cluster/map/cluster_map_keyspaces.h"
#include "engine/cluster/map/cluster_map_rules.h"
#include "engine/cluster/map/plain_keyspaces.h"
#include "engine/placement/key_places.h"

static bool complain_about(struct buffer *problem, struct bytes name, const char *why) {
    text_append(problem, "member ");
    text_append_quoted(problem, name, MAP_NAME_MAX);
    text_append(problem, ": ");
    text_append(problem, why);
    return false;
}

static struct map_member *find(const struct map_contents *draft, struct bytes name) {
    for (uint32_t i = 0; i < draft->member_count; i++) {
        if (bytes_equal(draft->members[i].name, name))
            return &draft->members[i];
    }
    return NULL;
}

/* The member that a change is about, or null after a complaint. */
static struct map_member *find_staying(const struct map_contents *draft, struct bytes name,
                                       struct buffer *problem) {
    struct map_member *member = find(draft, name);
    if (member == NULL)
        (void)complain_about(problem, name, "it is no member");
    else if (map_member_leaves(member))
        (void)complain_about(problem, name, "it leaves already");
    else
        return member;
    return NULL;
}

static bool add(struct map_contents *draft, const struct map_member *newcomer,
                struct buffer *problem) {
    if (find(draft, newcomer->name) != NULL)
        return complain_about(problem, newcomer->name, "it is a member already");
    struct map_member *member = &draft->members[draft->member_count++];
    *member = *newcomer;
    member->standing = STANDING_JOINING;
    member->life = 0;
    return true;
}

static bool give_up(struct map_contents *draft, struct bytes name, struct buffer *problem) {
    struct map_member *member = find(draft, name);
    if (member == NULL || member->standing == STANDING_LOST)
        return complain_about(problem, name,
                              member == NULL ? "it is no member" : "it is given up already");
    member->standing = STANDING_LOST;
    return true;
}

/* Nobody waits for a newcomer that was never there. */
static void let_leave(struct map_member *member) {
    member->standing = map_member_is_absent(member) ? STANDING_LOST : STANDING_LEAVING;
}

static bool apply(struct map_contents *draft, const struct map_change *change,
                  struct buffer *problem) {
    if (change->kind == MAP_ADD)
        return add(draft, &change->member, problem);
    if (change->kind == MAP_KEYSPACE) {
        map_draft_set_keyspace(draft, &change->keyspace);
        return true;
    }
    if (change->kind == MAP_GIVE_UP)
        return give_up(draft, change->name, problem);
    struct map_member *member = find_staying(draft, change->name, problem);
    if (member == NULL)
        return false;
    switch (change->kind) {
    case MAP_REMOVE:
        let_leave(member);
        return true;
    case MAP_REPLACE:
        let_leave(member);
        return add(draft, &change->member, problem);
    case MAP_WEIGHT:
        member->weight = change->member.weight;
        return true;
    case MAP_PLACE:
        member->host = change->member.host;
        member->rack = change->member.rack;
        member->datacentre = change->member.datacentre;
        return true;
    case MAP_ADD:
    case MAP_KEYSPACE:
    case MAP_GIVE_UP:
        break;
    }
    CHECK_UNREACHABLE("a staged change has one of the kinds");
}

static uint32_t count_serving(const struct map_contents *draft) {
    uint32_t count = 0;
    for (uint32_t i = 0; i < draft->member_count; i++)
        count += draft->members[i].standing == STANDING_SERVING;
    return count;
}

bool map_draft_apply_staged(struct map_contents *draft, struct buffer *problem) {
    uint32_t serving = count_serving(draft), former_count;
    const struct keyspace_config *targets = map_target_keyspaces(draft, &former_count);
    struct spread former = key_places_spread(targets, former_count);
    /* A change that an earlier release has begun must still end, and may need further commits. */
    bool may_change_mode = draft->protocol >= PROTOCOL_INTEGRITY || map_changes_mode(draft);
    for (uint32_t i = 0; i < draft->staged_count; i++) {
        if (!apply(draft, &draft->staged[i], problem))
            return false;
    }
    if (!may_change_mode && map_changes_mode(draft)) {
        text_append(problem, "turning `linearizable` on or off needs the cluster's version 12: run "
                             "`dunlin cluster upgrade` first");
        return false;
    }
    /* The members that stay decide on the next map, so they must not become few in one step. */
    uint32_t staying = count_serving(draft);
    if (staying > 0 && staying * 2 < serving) {
        text_append(problem, "more than half of the serving members would leave at once: commit "
                             "a plan that removes at most half, wait for its end, and then "
                             "remove the rest");
        return false;
    }
    map_draft_arrange(draft);
    plain_keyspaces_keep(draft, &former);
    return map_draft_settle_keyspaces(draft, problem) && map_terms_are_valid(draft, problem);
}
