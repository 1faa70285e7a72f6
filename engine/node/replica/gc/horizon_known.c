/* What this node knows: one timestamp for the keys of each keyspace in each partition.
 *
 * It describes the stored data, and stays true of that data whatever becomes of the cluster. So it
 * is erased only where data was lost or dropped. */
#include "engine/base/mark.h"
#include "engine/base/memory.h"
#include "engine/node/core/core.h"
#include "engine/node/replica/replica_state.h"

static struct timestamp *cell(const struct node *node, uint32_t keyspace, uint32_t partition) {
    return &node->replica->horizon.known[keyspace * node->config.partition_count + partition];
}

static bool owns(const struct node *node, uint32_t keyspace, uint32_t partition) {
    return member_owns(node, (uint16_t)partition, node->keyspaces[keyspace].key_class, node->self);
}

static bool is_in_tree(const struct node *node, uint32_t keyspace, uint32_t tree) {
    return node->keyspaces[keyspace].key_class == tree >> TREE_PARTITION_BITS;
}

/* --- asking ----------------------------------------------------------------------------------- */

struct timestamp horizon_known(const struct node *node, const struct placement *place) {
    return *cell(node, (uint32_t)(place->keyspace - node->keyspaces), place->partition);
}

void horizon_check_removal(const struct node *node, const struct placement *place,
                           struct timestamp up_to) {
    CHECK(!timestamp_is_later(up_to, horizon_known(node, place)) ||
          !member_owns(node, place->partition, place->keyspace->key_class, node->self));
}

struct timestamp horizon_known_in_tree(const struct node *node, uint32_t tree) {
    struct timestamp least = {UINT64_MAX};
    for (uint32_t i = 0; i < node->keyspace_count; i++) {
        if (is_in_tree(node, i, tree))
            least = timestamp_earlier(least, *cell(node, i, partition_of_tree(tree)));
    }
    return least.value == UINT64_MAX ? (struct timestamp){0} : least;
}

struct timestamp horizon_least_known(const struct node *node, struct timestamp when_none_is_owned) {
    struct timestamp least = {UINT64_MAX};
    for (uint32_t i = 0; i < node->keyspace_count; i++) {
        for (uint32_t partition = 0; partition < node->config.partition_count; partition++) {
            if (timestamp_is_later(least, *cell(node, i, partition)) && owns(node, i, partition))
                least = *cell(node, i, partition);
        }
    }
    return least.value == UINT64_MAX ? when_none_is_owned : least;
}

/* --- knowing more ----------------------------------------------------------------------------- */

static bool raise_cell(struct node *node, uint32_t keyspace, uint32_t partition,
                       struct timestamp known) {
    struct timestamp *at = cell(node, keyspace, partition);
    if (!timestamp_is_later(known, *at) || !owns(node, keyspace, partition))
        return false;
    *at = known;
    logical_clock_raise_floor(&node->clock, known);
    node->replica->horizon.knows_more_than_saved = true;
    return true;
}

void horizon_know_partition(struct node *node, uint16_t partition, struct timestamp known) {
    /* Sessions prove nothing of what the node has lost since. */
    CHECK(!trust_must_sync(&node->replica->trust, partition) ||
          trust_replicas(&node->replica->trust, partition)->self == 0);
    for (uint32_t i = 0; i < node->keyspace_count; i++)
        (void)raise_cell(node, i, partition, known);
}

void horizon_adopt(struct node *node, uint32_t tree, struct timestamp known) {
    struct horizon *horizon = &node->replica->horizon;
    for (uint32_t i = 0; i < node->keyspace_count; i++) {
        if (!is_in_tree(node, i, tree) || !raise_cell(node, i, partition_of_tree(tree), known))
            continue;
        MARK(node, GC_KNOWLEDGE_ADOPTED, .partition = partition_of_tree(tree),
             .number = known.value);
        horizon->unsaved = true;                  /* no tombstone here would tell the next life */
        horizon->learned = (struct timestamp){0}; /* this is to be durable, too */
    }
}

/* --- knowing less ----------------------------------------------------------------------------- */

/* What was compared before counts again once this node holds the partition again (know() in
 * horizon_progress.c): by then every other owner has given back what it has. */
void gc_on_loss(struct node *node, uint16_t partition) {
    struct horizon *horizon = &node->replica->horizon;
    MARK_IF(node, horizon->known_least.value != 0, GC_KNOWLEDGE_LOST);
    for (uint32_t i = 0; i < node->keyspace_count; i++) {
        horizon->unsaved |= cell(node, i, partition)->value != 0;
        *cell(node, i, partition) = (struct timestamp){0};
    }
    horizon->learned = horizon->known_least = horizon->saved = (struct timestamp){0};
    partition_horizon_forget(&node->replica->partition_horizon);
}

/* --- other keyspaces, other owners ------------------------------------------------------------ */

/* The bit of the former keyspace that had these keys. The narrowest come first. */
static uint32_t find_source(const struct known_keys *former, struct key_scope keys) {
    for (uint32_t i = 0; i < former->count; i++) {
        if (key_scope_covers(former->scopes[i], keys))
            return 1u << i;
    }
    return 0;
}

/* A bit for each of the former keyspaces that had keys of this one, in any database: those that had
 * its prefix, and those with longer prefixes that are gone. */
static uint32_t find_sources(const struct node *node, uint32_t keyspace,
                             const struct known_keys *former) {
    const struct keyspace *own = &node->keyspaces[keyspace];
    uint32_t sources = 0;
    for (uint32_t i = 0; i <= former->count; i++) {
        struct key_scope keys = {.prefix = i < former->count ? former->scopes[i].prefix
                                                             : own->config.prefix};
        for (; keys.database < SCOPE_DATABASES_END; keys.database++)
            sources |= keyspace_at(node, keys) == own ? find_source(former, keys) : 0;
    }
    return sources;
}

static struct timestamp least_of(const struct timestamp *known, size_t stride, uint32_t sources) {
    struct timestamp least = {sources == 0 ? 0 : UINT64_MAX};
    for (; sources != 0; sources &= sources - 1)
        least = timestamp_earlier(least, known[(size_t)__builtin_ctz(sources) * stride]);
    return least;
}

void horizon_carry_over(struct node *node, const struct known_keys *former,
                        const struct timestamp *known) {
    struct horizon *horizon = &node->replica->horizon;
    size_t partitions = node->config.partition_count;
    struct timestamp *next =
        memory_allocate_zeroed(node->keyspace_count * partitions, sizeof *next);
    struct known_keys keys = {.count = node->keyspace_count};
    for (uint32_t i = 0; i < keys.count; i++) {
        uint32_t sources = find_sources(node, i, former);
        keys.scopes[i] = keyspace_scope(&node->keyspaces[i].config);
        for (uint32_t partition = 0; partition < partitions; partition++) {
            struct timestamp carried = least_of(known + partition, partitions, sources);
            logical_clock_raise_floor(&node->clock, carried);
            if (owns(node, i, partition))
                next[i * partitions + partition] = carried;
            else
                horizon->unsaved |= carried.value != 0;
        }
    }
    memory_release(horizon->known);
    horizon->known = next;
    horizon->keys = keys;
    horizon->known_least =
        timestamp_earlier(horizon->known_least, horizon_least_known(node, horizon->known_least));
    horizon->saved = timestamp_earlier(horizon->saved, horizon->known_least);
}

void gc_on_map(struct node *node, enum gc_map_change change) {
    struct horizon *horizon = &node->replica->horizon;
    switch (change) {
    case GC_MEMBER_REMOVED:
        /* The first map follows from the settings, and has removed nobody. */
        horizon->removal_map = node->map > 1 ? node->map : 0;
        return;
    case GC_MEMBER_ADDED:
        break;
    case GC_REPLICAS_CHANGED:
        horizon->learned = (struct timestamp){0};
        break;
    case GC_MAP_INSTALLED:
        horizon_carry_over(node, &horizon->keys, horizon->known);
        break;
    }
    partition_horizon_forget(&node->replica->partition_horizon);
}

/* --- what all members have told --------------------------------------------------------------- */

/* Under a newer map, writes may lie on replicas that this node does not know of. */
struct timestamp horizon_least_promise(const struct node *node) {
    struct timestamp least = {UINT64_MAX};
    for (uint32_t member = 0; members_next(node, &member); member++) {
        const struct member_horizon *told = membership_horizon(node->membership, member);
        bool has_other_map =
            told->map > node->map || told->map < node->replica->horizon.removal_map;
        least = has_other_map ? (struct timestamp){0} : timestamp_earlier(least, told->promised);
    }
    return least;
}

struct timestamp horizon_most_wanted(const struct node *node) {
    struct timestamp most = node->replica->horizon.wanted;
    for (uint32_t member = 0; members_next(node, &member); member++) {
        struct timestamp wanted = membership_horizon(node->membership, member)->wanted;
        most = timestamp_is_later(wanted, most) ? wanted : most;
    }
    return most;
}

struct timestamp horizon_of(const struct node *node) {
    struct timestamp least = {UINT64_MAX};
    for (uint32_t member = 0; members_next(node, &member); member++)
        least = timestamp_earlier(least, membership_horizon(node->membership, member)->known);
    return least;
}
