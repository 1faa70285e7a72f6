#include "server/procedures/change/change_host.h"

#include "engine/base/hash.h"
#include "engine/base/list.h"
#include "engine/cluster/map/cluster_map_change.h"
#include "server/text/quoting.h"

struct edit {
    const struct change_request *request;
    LIST_OF(struct map_change) plan;
    bool has_changed;
};

static bool is_on(const struct map_member *member, const char *host) {
    return host != NULL && bytes_equal(member->host, bytes_of_text(host));
}

bool change_host_concerns(const struct cluster_map *map, const struct map_change *change,
                          const struct change_request *request) {
    if (change->kind == MAP_ADD)
        return is_on(&change->member, request->newcomer);
    uint16_t member = cluster_map_find(map, hash64(change->name));
    return change->kind != MAP_KEYSPACE && member != MAP_MEMBER_NONE &&
           is_on(&cluster_map_contents(map)->members[member], request->name);
}

/* The last planned change of the request's kind for this member, or null. */
static struct map_change *find_planned(const struct edit *edit, const struct map_member *member) {
    for (uint32_t i = edit->plan.count; i-- > 0;) {
        struct map_change *change = &edit->plan.items[i];
        if (change->kind == edit->request->kind && bytes_equal(change->name, member->name))
            return change;
    }
    return NULL;
}

static void take_place(const struct change_request *request, struct map_member *member) {
    if (request->rack != NULL)
        member->rack = bytes_of_text(request->rack);
    if (request->datacentre != NULL)
        member->datacentre = bytes_of_text(request->datacentre);
}

/* The new host's nodes have planned to join. One of them takes over from `old` instead, and all
 * stand where it stood, unless they or the request say otherwise. False: none is left. */
static bool replace(struct edit *edit, const struct map_member *old) {
    bool is_replaced = false;
    for (uint32_t i = 0; i < edit->plan.count; i++) {
        struct map_change *change = &edit->plan.items[i];
        struct map_member *member = &change->member;
        if (change->kind != MAP_ADD || !is_on(member, edit->request->newcomer))
            continue;
        member->rack = member->rack.size > 0 ? member->rack : old->rack;
        member->datacentre = member->datacentre.size > 0 ? member->datacentre : old->datacentre;
        take_place(edit->request, member);
        if (is_replaced)
            continue;
        change->kind = MAP_REPLACE;
        change->name = old->name;
        member->weight = member->weight > 1 ? member->weight : old->weight;
        is_replaced = true;
    }
    return is_replaced;
}

static bool plan_for(struct edit *edit, const struct map_member *member) {
    enum map_change_kind kind = edit->request->kind;
    struct map_change *change = find_planned(edit, member);
    bool is_gone =
        kind == MAP_GIVE_UP ? member->standing == STANDING_LOST : map_member_leaves(member);
    if (is_gone || (change != NULL && kind != MAP_PLACE))
        return kind != MAP_REPLACE || is_gone || is_on(&change->member, edit->request->newcomer);
    edit->has_changed = true;
    if (kind == MAP_REPLACE)
        return replace(edit, member);
    if (change == NULL) {
        change = LIST_ADD(&edit->plan);
        *change = (struct map_change){.kind = kind, .name = member->name};
        if (kind == MAP_PLACE)
            change->member = (struct map_member){
                .host = member->host, .rack = member->rack, .datacentre = member->datacentre};
    }
    take_place(edit->request, &change->member);
    return true;
}

struct cluster_map *change_host_stage(const struct cluster_map *map, const void *wanted,
                                      struct buffer *problem) {
    const struct map_contents *now = cluster_map_contents(map);
    const struct change_request *request = wanted;
    struct edit edit = {.request = request};
    for (uint32_t i = 0; i < now->staged_count; i++)
        *LIST_ADD(&edit.plan) = now->staged[i];
    uint32_t nodes = 0, planned = 0;
    for (uint32_t i = 0; i < now->member_count; i++) {
        if (!is_on(&now->members[i], request->name))
            continue;
        nodes++;
        planned += plan_for(&edit, &now->members[i]);
    }
    struct cluster_map *next = NULL;
    if (nodes == 0)
        append_format(problem,
                      "no member is on the host %s, or its nodes have left already: `dunlin "
                      "cluster health --by-host` lists the hosts",
                      request->name);
    else if (planned < nodes)
        append_format(problem,
                      "only %u of the %u nodes of %s have a replacement on %s: start all its nodes "
                      "first, and see `dunlin cluster plan`. If it has fewer, use `remove "
                      "--by-host`",
                      planned, nodes, request->name, request->newcomer);
    else if (edit.has_changed)
        next = cluster_map_set_plan(map, edit.plan.items, edit.plan.count, problem);
    LIST_DEINIT(&edit.plan);
    return next;
}
