#include "engine/cluster/map/plain_keyspaces.h"

#include "engine/base/hash.h"
#include "engine/base/memory.h"
#include "engine/base/min_max.h"
#include "engine/cluster/map/cluster_map_owners.h"
#include "engine/cluster/map/cluster_map_rules.h"
#include "engine/placement/key_places.h"

static bool is_staged(const struct map_contents *draft, const struct keyspace_config *keyspace) {
    for (uint32_t i = 0; i < draft->staged_count; i++) {
        if (draft->staged[i].kind == MAP_KEYSPACE &&
            bytes_equal(draft->staged[i].keyspace.name, keyspace->name))
            return true;
    }
    return false;
}

/* By the first member of each data centre: how many copies the first n owners have there. */
static uint32_t *count_copies(const struct map_contents *draft, uint32_t n) {
    uint32_t *copies = memory_allocate_zeroed(draft->member_count, sizeof *copies);
    for (uint32_t i = 0; i < draft->partition_count; i++) {
        const struct map_owners *owners = map_partition_target(&draft->partitions[i]);
        for (uint32_t j = 0; j < min_u32(n, owners->count); j++)
            copies[owners->members[j]]++;
    }
    for (uint32_t i = 0; i < draft->member_count; i++) {
        uint32_t first = 0, own = copies[i];
        while (!bytes_equal(draft->members[first].datacentre, draft->members[i].datacentre))
            first++;
        copies[i] = 0;
        copies[first] += own;
    }
    return copies;
}

/* Where no keyspace has named data centres so far, partitions may differ, and this is the nearest
 * to their average. Returns fewer than n replicas if there are fewer, or some have no name. */
static struct centres present_centres(const struct map_contents *draft, uint32_t n) {
    struct centres centres = {0};
    uint32_t *copies = count_copies(draft, n);
    for (uint32_t replica = 0; replica < n; replica++) {
        uint32_t most = 0;
        for (uint32_t i = 1; i < draft->member_count; i++)
            most = copies[i] > copies[most] ? i : most;
        if (copies[most] == 0 || draft->members[most].datacentre.size == 0)
            break;
        copies[most] -= min_u32(copies[most], draft->partition_count);
        centres_add_replica(&centres, draft->members[most].datacentre);
    }
    memory_release(copies);
    return centres;
}

static bool has_hosts(const struct map_contents *draft, const struct centres *centres) {
    for (uint32_t i = 0; i < centres->count; i++) {
        if (map_hosts_in(draft, centres->list[i].name) < centres->list[i].n)
            return false;
    }
    return true;
}

/* Whether the first places of the next lists are in these data centres anyway. */
static bool stays(const struct map_contents *draft, const struct spread *spread,
                  const struct centres *centres) {
    struct ring_member *members = memory_allocate(draft->member_count * sizeof *members);
    uint32_t member_count = 0;
    for (uint32_t i = 0; i < draft->member_count; i++) {
        if (!map_member_leaves(&draft->members[i]))
            members[member_count++] = map_member_on_ring(&draft->members[i]);
    }
    bool is_same = true;
    for (const struct centre *at = centres->list; at < centres->list + centres->count; at++)
        is_same &= spread_count_in(spread, members, member_count, centres_total(centres),
                                   hash64(at->name)) == at->n;
    memory_release(members);
    return is_same;
}

/* True if it has named the keyspace's data centres. */
static bool keep(struct map_contents *draft, struct keyspace_config *keyspace) {
    struct spread spread = key_places_spread(draft->next_keyspaces, draft->next_keyspace_count);
    if (spread.count == 0)
        return false;
    struct centres centres = present_centres(draft, keyspace->n);
    if (centres_total(&centres) != keyspace->n || !has_hosts(draft, &centres) ||
        stays(draft, &spread, &centres))
        return false;
    keyspace->centres = centres;
    return true;
}

static bool spreads_equal(const struct spread *left, const struct spread *right) {
    return left->count == right->count &&
           memcmp(left->centre, right->centre, left->count * sizeof *left->centre) == 0;
}

void plain_keyspaces_keep(struct map_contents *draft, const struct spread *former) {
    uint32_t count = draft->next_keyspace_count;
    /* Below that version, keyspaces must nest. Too many are left to the rules of the map. */
    if (draft->protocol < PROTOCOL_DEFAULTS || count > MAP_KEYSPACES_MAX)
        return;
    struct spread after = key_places_spread(draft->next_keyspaces, count);
    /* Each keyspace that names its data centres changes the lists for the remaining ones. */
    for (bool changes = !spreads_equal(former, &after); changes;) {
        changes = false;
        for (uint32_t i = 0; i < count; i++) {
            struct keyspace_config *keyspace = &draft->next_keyspaces[i];
            if (keyspace->centres.count == 0 && !is_staged(draft, keyspace))
                changes |= keep(draft, keyspace);
        }
    }
}
