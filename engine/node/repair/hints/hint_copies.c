#include "engine/node/repair/hints/hint_copies.h"

#include "engine/base/min_max.h"
#include "engine/node/core/core.h"
#include "engine/node/core/residency.h"

static struct bytes host_of(const struct node *node, uint32_t member) {
    const struct member_config *config = &node->members[member];
    return config->host.size > 0 ? config->host : config->name;
}

static bool is_on_host_of(const struct node *node, uint32_t member, const uint32_t *others,
                          uint32_t count) {
    for (uint32_t i = 0; i < count; i++) {
        if (bytes_equal(host_of(node, member), host_of(node, others[i])))
            return true;
    }
    return false;
}

static bool has_replica_on(const struct node *node, const struct placement *place, uint32_t places,
                           const uint32_t *members, uint32_t count) {
    for (uint32_t i = 0; i < place->n; i++) {
        if ((places >> i & 1) != 0 && is_on_host_of(node, place->list[i], members, count))
            return true;
    }
    return false;
}

/* A replica's hint counts for no quorum, and its own copy moves with its partition. */
static bool loses_a_copy(const struct node *node, const struct placement *place, bool stays) {
    const struct keyspace *keyspace = place->keyspace;
    if (!(keyspace->before.sloppy || keyspace->after.sloppy) ||
        has_replica_on(node, place, place->was, &node->self, 1))
        return false;
    return !stays || ((place->was & ~place->will) != 0 &&
                      has_replica_on(node, place, place->will, &node->self, 1));
}

bool hint_copies_suffice(const struct node *node, struct bytes key, const uint32_t *receivers,
                         uint32_t receiver_count) {
    struct placement place = placement_of(node, key);
    uint32_t holders[RING_MEMBERS_MAX] = {0}, count = 0;
    for (uint32_t i = 0; i < receiver_count && count < RING_MEMBERS_MAX; i++) {
        if (residency_allows(node, place.keyspace, receivers[i]))
            holders[count++] = receivers[i];
    }
    bool stays = member_parting(node, node->self) == MEMBER_STAYS;
    uint32_t hosts = stays && !is_on_host_of(node, node->self, holders, count);
    for (uint32_t i = 0; i < count; i++)
        hosts += !is_on_host_of(node, holders[i], holders, i);
    if (hosts == 0 || !loses_a_copy(node, &place, stays))
        return hosts > 0;
    bool has_replica = stays || has_replica_on(node, &place, place.will, holders, count);
    return hosts + !has_replica >= min_u32(place.keyspace->before.w, place.after);
}
