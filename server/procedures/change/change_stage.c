#include "server/procedures/change/change_stage.h"

#include "engine/base/hash.h"
#include "engine/base/text.h"
#include "engine/cluster/map/cluster_map_change.h"
#include "engine/cluster/map/cluster_map_text.h"
#include "server/plan/change_keyspace.h"
#include "server/plan/change_plan.h"

static struct cluster_map *refuse(struct buffer *problem, const char *name, const char *why) {
    text_append(problem, name);
    text_append(problem, why);
    return NULL;
}

static struct bytes text_or(const char *text, struct bytes otherwise) {
    return text != NULL ? bytes_of_text(text) : otherwise;
}

static const struct map_member *find(const struct cluster_map *map, const char *name) {
    uint16_t member = cluster_map_find(map, hash64(bytes_of_text(name)));
    return member == MAP_MEMBER_NONE ? NULL : &cluster_map_contents(map)->members[member];
}

/* The planned change that brings this newcomer, or null. */
static const struct map_change *find_planned(const struct map_contents *map, const char *name) {
    for (uint32_t i = 0; i < map->staged_count; i++) {
        const struct map_change *change = &map->staged[i];
        if ((change->kind == MAP_ADD || change->kind == MAP_REPLACE) &&
            bytes_equal(change->member.name, bytes_of_text(name)))
            return change;
    }
    return NULL;
}

/* Whether the request names nothing else than what is planned. */
static bool agrees(const struct change_request *request, const struct map_member *planned) {
    return bytes_equal(text_or(request->peers, planned->address), planned->address) &&
           bytes_equal(text_or(request->clients, planned->client_address),
                       planned->client_address) &&
           bytes_equal(text_or(request->host, planned->host), planned->host) &&
           bytes_equal(text_or(request->rack, planned->rack), planned->rack) &&
           bytes_equal(text_or(request->datacentre, planned->datacentre), planned->datacentre) &&
           (request->weight == 0 || request->weight == planned->weight);
}

/* `like`: the member in whose place it comes, or null. */
static struct map_member newcomer_of(const struct change_request *request, const char *name,
                                     const struct map_member *like) {
    struct bytes none = {0};
    uint32_t weight = like != NULL ? like->weight : 1;
    return (struct map_member){
        .name = bytes_of_text(name),
        .address = bytes_of_text(request->peers),
        .client_address = bytes_of_text(request->clients),
        .host = text_or(request->host, none),
        .rack = text_or(request->rack, like != NULL ? like->rack : none),
        .datacentre = text_or(request->datacentre, like != NULL ? like->datacentre : none),
        .weight = request->weight != 0 ? request->weight : weight};
}

static bool has_left(const struct cluster_map *map, const char *name) {
    return cluster_map_is_banned(map, hash64(bytes_of_text(name)));
}

static bool leaves_or_has_left(const struct cluster_map *map, const char *name) {
    const struct map_member *member = find(map, name);
    return member != NULL ? map_member_leaves(member) : has_left(map, name);
}

static struct cluster_map *remove_member(const struct cluster_map *map, const char *name,
                                         struct buffer *problem) {
    const struct map_contents *now = cluster_map_contents(map);
    for (uint32_t i = 0; i < now->staged_count; i++) {
        const struct map_change *change = &now->staged[i];
        if ((change->kind == MAP_REMOVE || change->kind == MAP_REPLACE) &&
            bytes_equal(change->name, bytes_of_text(name)))
            return NULL; /* planned already */
    }
    if (leaves_or_has_left(map, name))
        return NULL; /* committed already */
    if (find(map, name) == NULL && find_planned(now, name) != NULL)
        return refuse(problem, name,
                      " is only planned: `dunlin cluster cancel` drops the whole plan");
    struct map_change change = {.kind = MAP_REMOVE, .name = bytes_of_text(name)};
    return cluster_map_stage(map, &change, problem);
}

static struct cluster_map *give_up(const struct cluster_map *map, const char *name,
                                   struct buffer *problem) {
    const struct map_contents *now = cluster_map_contents(map);
    for (uint32_t i = 0; i < now->staged_count; i++) {
        if (now->staged[i].kind == MAP_GIVE_UP &&
            bytes_equal(now->staged[i].name, bytes_of_text(name)))
            return NULL; /* planned already */
    }
    const struct map_member *member = find(map, name);
    if (member != NULL ? member->standing == STANDING_LOST : has_left(map, name))
        return NULL; /* committed already */
    struct map_change change = {.kind = MAP_GIVE_UP, .name = bytes_of_text(name)};
    return cluster_map_stage(map, &change, problem);
}

/* What the plan makes of a member, or of a newcomer. False: there is none of this name. */
static bool find_target(const struct cluster_map *map, const char *name,
                        struct map_member *target) {
    const struct map_contents *now = cluster_map_contents(map);
    const struct map_member *member = find(map, name);
    const struct map_change *planned = find_planned(now, name);
    if (member == NULL && planned == NULL)
        return false;
    *target = member != NULL ? *member : planned->member;
    for (uint32_t i = 0; i < now->staged_count; i++) {
        const struct map_change *change = &now->staged[i];
        if (!bytes_equal(change->name, bytes_of_text(name)))
            continue;
        if (change->kind == MAP_WEIGHT)
            target->weight = change->member.weight;
        if (change->kind != MAP_PLACE)
            continue;
        target->host = change->member.host;
        target->rack = change->member.rack;
        target->datacentre = change->member.datacentre;
    }
    return true;
}

/* The newcomer was planned to be added, and replaces `old` instead. The request counts first, then
 * what is planned, then `old`. A planned weight of 1 cannot be told from none. */
static struct cluster_map *let_replace(const struct cluster_map *map,
                                       const struct change_request *request,
                                       const struct map_member *old, struct buffer *problem) {
    struct map_change change = {.kind = MAP_REPLACE, .name = old->name};
    struct map_member *member = &change.member;
    CHECK(find_target(map, request->newcomer, member));
    member->host = text_or(request->host, member->host);
    member->rack = text_or(request->rack, member->rack.size > 0 ? member->rack : old->rack);
    member->datacentre = text_or(
        request->datacentre, member->datacentre.size > 0 ? member->datacentre : old->datacentre);
    uint32_t weight = member->weight > 1 ? member->weight : old->weight;
    member->weight = request->weight != 0 ? request->weight : weight;
    return cluster_map_stage_anew(map, &change, problem);
}

/* A node that was started with --join has planned itself: then its addresses are known. */
static struct cluster_map *bring_planned(const struct cluster_map *map,
                                         const struct change_request *request, const char *name,
                                         const struct map_change *planned, struct buffer *problem) {
    bool replaces = request->kind == MAP_REPLACE;
    const struct map_member *old = replaces ? find(map, request->name) : NULL;
    struct change_request addresses = {.peers = request->peers, .clients = request->clients};
    if (replaces && has_left(map, request->name))
        return refuse(problem, request->name, " is no member any more");
    if (old != NULL && planned->kind == MAP_ADD && agrees(&addresses, &planned->member))
        return let_replace(map, request, old, problem);
    if (!agrees(request, &planned->member))
        return refuse(problem, name,
                      " is planned already, but with other addresses, weight or place: `dunlin "
                      "cluster plan` shows them, `dunlin cluster cancel` drops the plan");
    return replaces ? remove_member(map, request->name, problem) : NULL;
}

/* Whether a member that stays has one of the newcomer's addresses; then a sentence says which. */
static bool takes_address(const struct map_contents *map, const struct map_change *change,
                          struct buffer *problem) {
    for (uint32_t i = 0; i < map->member_count; i++) {
        const struct map_member *member = &map->members[i];
        bool has_peers = bytes_equal(member->address, change->member.address);
        if (map_member_leaves(member) || bytes_equal(member->name, change->name) ||
            !(has_peers || bytes_equal(member->client_address, change->member.client_address)))
            continue;
        buffer_append(problem, has_peers ? member->address : member->client_address);
        text_append(problem, " is an address of ");
        buffer_append(problem, member->name);
        text_append(problem, ": a new node needs its own");
        return true;
    }
    return false;
}

/* The newcomer is a member. That is no problem if this very request has made it one. */
static struct cluster_map *bring_again(const struct cluster_map *map,
                                       const struct change_request *request, const char *name,
                                       struct buffer *problem) {
    const struct map_member *member = find(map, name);
    bool is_founder = member->standing == STANDING_SERVING && member->life == 0;
    if (is_founder || map_member_leaves(member) ||
        (request->kind == MAP_REPLACE && !leaves_or_has_left(map, request->name)))
        return refuse(problem, name, " is a member already");
    if (!agrees(request, member))
        return refuse(problem, name,
                      " is a member already, but with other addresses, weight or place");
    return NULL;
}

static struct cluster_map *bring(const struct cluster_map *map,
                                 const struct change_request *request, const char *name,
                                 struct buffer *problem) {
    bool replaces = request->kind == MAP_REPLACE;
    const struct map_change *planned = find_planned(cluster_map_contents(map), name);
    if (planned != NULL)
        return bring_planned(map, request, name, planned, problem);
    if (find(map, name) != NULL)
        return bring_again(map, request, name, problem);
    if (request->peers == NULL || request->clients == NULL)
        return refuse(problem, name,
                      " is not known yet: give its addresses with --peers and --clients, or start "
                      "it first with `dunlin serve --join`");
    struct map_change change = {
        .kind = request->kind,
        .name = replaces ? bytes_of_text(request->name) : (struct bytes){0},
        .member = newcomer_of(request, name, replaces ? find(map, request->name) : NULL)};
    if (takes_address(cluster_map_contents(map), &change, problem))
        return NULL;
    return cluster_map_stage(map, &change, problem);
}

/* What is not given stays as it is, or as it is planned. */
static struct cluster_map *change_member(const struct cluster_map *map,
                                         const struct change_request *request,
                                         struct buffer *problem) {
    struct map_member target;
    if (!find_target(map, request->name, &target))
        return refuse(problem, request->name, " is no member");
    if (agrees(request, &target))
        return NULL; /* it is so, or planned, already */
    struct map_change change = {
        .kind = request->kind,
        .name = bytes_of_text(request->name),
        .member = {.weight = request->weight,
                   .host = text_or(request->host, target.host),
                   .rack = text_or(request->rack, target.rack),
                   .datacentre = text_or(request->datacentre, target.datacentre)}};
    return cluster_map_stage(map, &change, problem);
}

static bool keyspaces_are_equal(const struct keyspace_config *left,
                                const struct keyspace_config *right) {
    struct buffer first = {0}, second = {0};
    map_describe_keyspace(left, &first);
    map_describe_keyspace(right, &second);
    bool are_equal = keyspace_compare(left, right) == 0 &&
                     bytes_equal(buffer_bytes(&first), buffer_bytes(&second));
    buffer_deinit(&first);
    buffer_deinit(&second);
    return are_equal;
}

/* What is planned already is not planned a second time. */
static struct cluster_map *stage_keyspace(const struct cluster_map *map,
                                          const struct change_request *request,
                                          struct buffer *problem) {
    const struct map_contents *now = cluster_map_contents(map);
    struct map_change change;
    if (!change_keyspace_read(now, request->name, request->settings, request->setting_count,
                              &change, problem))
        return NULL;
    uint32_t count;
    const struct keyspace_config *keyspaces = map_target_keyspaces(now, &count);
    const struct keyspace_config *last =
        map_keyspace_at(keyspaces, count, keyspace_scope(&change.keyspace));
    for (uint32_t i = 0; i < now->staged_count; i++) {
        if (now->staged[i].kind == MAP_KEYSPACE &&
            keyspace_compare(&now->staged[i].keyspace, &change.keyspace) == 0)
            last = &now->staged[i].keyspace;
    }
    return keyspaces_are_equal(last, &change.keyspace) ? NULL
                                                       : cluster_map_stage(map, &change, problem);
}

struct cluster_map *change_stage(const struct cluster_map *map, const void *wanted,
                                 struct buffer *problem) {
    const struct change_request *request = wanted;
    switch (request->kind) {
    case MAP_ADD:
        return bring(map, request, request->name, problem);
    case MAP_REPLACE:
        return bring(map, request, request->newcomer, problem);
    case MAP_REMOVE:
        return remove_member(map, request->name, problem);
    case MAP_GIVE_UP:
        return give_up(map, request->name, problem);
    case MAP_WEIGHT:
    case MAP_PLACE:
        return change_member(map, request, problem);
    case MAP_KEYSPACE:
        return stage_keyspace(map, request, problem);
    }
    CHECK_UNREACHABLE("a request has one of the kinds");
}

struct cluster_map *change_cancel(const struct cluster_map *map, const void *wanted,
                                  struct buffer *problem) {
    (void)wanted;
    return cluster_map_contents(map)->staged_count == 0 ? NULL : cluster_map_cancel(map, problem);
}

struct cluster_map *change_commit(const struct cluster_map *map, const void *wanted,
                                  struct buffer *problem) {
    const struct change_decision *decision = wanted;
    struct buffer plan = {0};
    change_plan_describe(cluster_map_contents(map), &plan);
    bool is_same = bytes_equal(buffer_bytes(&plan), buffer_bytes(&decision->plan));
    buffer_deinit(&plan);
    if (!is_same) {
        text_append(problem, "another operator has changed, committed or cancelled the plan "
                             "meanwhile: look at it again with `dunlin cluster plan`");
        return NULL;
    }
    return give_up_commit(map, &decision->survey, problem);
}
