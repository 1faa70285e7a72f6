#include "engine/cluster/forced_loss.h"

#include "engine/base/min_max.h"

/* Of the members in one data centre, or of all. */
struct tally {
    uint32_t replicas, missing; /* The second are some of the first. */
    uint32_t lost_fallbacks;
};

static bool is_among(const struct map_owners *replicas, uint32_t member) {
    for (uint32_t i = 0; i < replicas->count; i++) {
        if (replicas->members[i] == member)
            return true;
    }
    return false;
}

static struct tally count_in(const struct map_contents *map, const struct map_owners *replicas,
                             const enum forced_copy *copies, const struct bytes *centre) {
    struct tally tally = {0};
    for (uint32_t i = 0; i < map->member_count; i++) {
        if (centre != NULL && !bytes_equal(map->members[i].datacentre, *centre))
            continue;
        bool is_replica = is_among(replicas, i);
        tally.replicas += is_replica;
        tally.missing += is_replica && copies[i] != FORCED_COPY_IS_WHOLE;
        tally.lost_fallbacks += !is_replica && copies[i] == FORCED_COPY_IS_GIVEN_UP;
    }
    return tally;
}

/* A replica mints each write, so fallbacks alone are no quorum. */
static bool is_quorum(struct tally tally, const struct keyspace_config *keyspace, uint32_t w) {
    uint32_t hints = keyspace->sloppy && tally.missing > 0 ? tally.lost_fallbacks : 0;
    return tally.missing + hints >= w;
}

/* The present replicas have every write of a move too, so the next ones need no look. */
bool forced_loss_is_possible(const struct map_contents *map, const struct keyspace_config *keyspace,
                             uint32_t partition, const enum forced_copy *copies) {
    struct map_owners replicas = map_owners_of(&map->partitions[partition].owners, keyspace);
    bool gives_up_any = false, has_local_quorum = false, has_each_quorum = true;
    for (uint32_t i = 0; i < replicas.count; i++) {
        gives_up_any |= copies[replicas.members[i]] == FORCED_COPY_IS_GIVEN_UP;
        struct tally there =
            count_in(map, &replicas, copies, &map->members[replicas.members[i]].datacentre);
        has_local_quorum |= is_quorum(there, keyspace, most_of(there.replicas));
        /* The write may have been minted elsewhere, so here fallbacks alone may be enough. */
        uint32_t hints = keyspace->sloppy ? there.lost_fallbacks : 0;
        has_each_quorum &= there.missing + hints >= most_of(there.replicas);
    }
    if (!gives_up_any)
        return false;
    if (keyspace->w_place == QUORUM_LOCAL)
        return has_local_quorum;
    if (keyspace->w_place == QUORUM_EACH)
        return has_each_quorum;
    struct tally all = count_in(map, &replicas, copies, NULL);
    if (keyspace->linearizable)
        return all.missing >= most_of(all.replicas);
    return is_quorum(all, keyspace, min_u32(keyspace->w, all.replicas));
}
