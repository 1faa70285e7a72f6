#include "engine/cluster/map/cluster_map.h"

#include "engine/base/hash.h"
#include "engine/base/memory.h"
#include "engine/base/text.h"
#include "engine/cluster/map/cluster_map_codec.h"
#include "engine/cluster/map/cluster_map_rules.h"
#include "engine/cluster/peer_message.h"
#include "engine/placement/key_places.h"

static_assert((int)MAP_KEYSPACES_MAX <= (int)KEY_PLACES_KEYSPACES_MAX, "all get their places");

struct cluster_map {
    struct buffer bytes; /* the texts of the contents lie here */
    struct map_contents contents;
    uint64_t digest;
};

struct cluster_map *cluster_map_decode(struct bytes bytes, struct buffer *problem) {
    struct cluster_map *map = memory_allocate_zeroed(1, sizeof *map);
    if (bytes.size <= MAP_BYTES_MAX) {
        (void)buffer_reserve_exactly(&map->bytes, bytes.size);
        buffer_append(&map->bytes, bytes);
    }
    bool whole = map_contents_decode(buffer_bytes(&map->bytes), &map->contents);
    if (!whole)
        text_append(problem, "the map's bytes are damaged, or of a newer version");
    if (!whole || !map_contents_are_valid(&map->contents, problem)) {
        cluster_map_destroy(map);
        return NULL;
    }
    key_places_give(map->contents.keyspaces, map->contents.keyspace_count);
    key_places_give(map->contents.next_keyspaces, map->contents.next_keyspace_count);
    map->digest = hash64(buffer_bytes(&map->bytes));
    return map;
}

uint32_t cluster_map_protocol(const struct cluster_map *map) {
    return map->contents.protocol > PROTOCOL_FIRST ? map->contents.protocol : PROTOCOL_FIRST;
}

bool cluster_map_is_too_new(struct bytes bytes, const char *what, struct buffer *why) {
    if (bytes.size > 0 && (bytes.data[0] & ~MAP_FORMAT_WIDE) > MAP_FORMAT_VERSION) {
        text_append(why, what);
        text_append(why, " has a map of a later format. Nothing is lost: use the newer program");
        return true;
    }
    struct map_contents contents;
    uint32_t protocol = map_contents_decode(bytes, &contents) ? contents.protocol : 0;
    map_contents_deinit(&contents);
    if (protocol > PEER_PROTOCOL_VERSION)
        stored_formats_explain_too_new(what, protocol, PEER_PROTOCOL_VERSION, why);
    return protocol > PEER_PROTOCOL_VERSION;
}

struct cluster_map *cluster_map_make(const struct map_contents *contents, struct buffer *problem) {
    if (!map_contents_are_valid(contents, problem))
        return NULL;
    struct buffer bytes = {0};
    map_contents_encode(contents, &bytes);
    struct cluster_map *map = NULL;
    if (bytes.size > MAP_BYTES_MAX)
        text_append(problem, "the map would have more than 4 MiB");
    else
        map = cluster_map_decode(buffer_bytes(&bytes), problem);
    buffer_deinit(&bytes);
    return map;
}

void cluster_map_destroy(struct cluster_map *map) {
    if (map == NULL)
        return;
    map_contents_deinit(&map->contents);
    buffer_deinit(&map->bytes);
    memory_release(map);
}

const struct map_contents *cluster_map_contents(const struct cluster_map *map) {
    return &map->contents;
}

struct bytes cluster_map_bytes(const struct cluster_map *map) {
    return buffer_bytes(&map->bytes);
}

uint64_t cluster_map_digest(const struct cluster_map *map) {
    return map->digest;
}

bool cluster_map_stems_from(const struct cluster_map *map, uint64_t digest) {
    bool stems = map->digest == digest;
    for (uint32_t i = 0; i < MAP_LINEAGE_MAX; i++)
        stems |= map->contents.lineage[i] == digest;
    return stems;
}

uint16_t cluster_map_find(const struct cluster_map *map, uint64_t id) {
    const struct map_contents *contents = &map->contents;
    uint32_t low = 0;
    uint32_t high = contents->member_count;
    while (low < high) {
        uint32_t middle = low + (high - low) / 2;
        if (contents->members[middle].id < id)
            low = middle + 1;
        else
            high = middle;
    }
    bool found = low < contents->member_count && contents->members[low].id == id;
    return found ? (uint16_t)low : MAP_MEMBER_NONE;
}

bool cluster_map_is_banned(const struct cluster_map *map, uint64_t id) {
    uint32_t index = 0;
    while (index < map->contents.banned_count && map->contents.banned[index] < id)
        index++;
    return index < map->contents.banned_count && map->contents.banned[index] == id;
}

bool cluster_map_keeps(const struct cluster_map *map, uint64_t id) {
    uint16_t place = cluster_map_find(map, id);
    return place != MAP_MEMBER_NONE && map->contents.members[place].standing != STANDING_LOST;
}

bool cluster_map_is_forced(const struct cluster_map *map, const struct cluster_map *next) {
    return next->contents.version == map->contents.version + MAP_FORCED_LEAP;
}

const struct keyspace_config *map_keyspace_at(const struct keyspace_config *keyspaces,
                                              uint32_t count, struct key_scope scope) {
    const struct keyspace_config *found = &keyspaces[0];
    for (uint32_t i = 1; i < count; i++) {
        struct key_scope own = keyspace_scope(&keyspaces[i]);
        if (key_scope_covers(own, scope) &&
            key_scope_rank(own) >= key_scope_rank(keyspace_scope(found)))
            found = &keyspaces[i];
    }
    return found;
}

const struct keyspace_config *map_target_keyspaces(const struct map_contents *map,
                                                   uint32_t *count) {
    bool changes = map->next_keyspace_count > 0;
    *count = changes ? map->next_keyspace_count : map->keyspace_count;
    return changes ? map->next_keyspaces : map->keyspaces;
}

struct map_owners map_owners_of(const struct map_owners *all,
                                const struct keyspace_config *keyspace) {
    struct map_owners own = {0};
    own.count = key_places_pick(key_places(keyspace), all->members, all->count, own.members);
    return own;
}

const struct map_owners *map_partition_target(const struct map_partition *partition) {
    return partition->next.count > 0 ? &partition->next : &partition->owners;
}

bool map_partition_moves(const struct map_contents *map, const struct map_partition *partition) {
    for (uint32_t i = 0; i < partition->next.count; i++) {
        if (map_member_is_absent(&map->members[partition->next.members[i]]))
            return false;
    }
    return partition->next.count > 0;
}

/* How much of the place two members share: the less, the better they vote together. */
static uint32_t nearness(const struct map_member *left, const struct map_member *right) {
    if (bytes_equal(left->host, right->host))
        return 1 << 16;
    if (!bytes_equal(left->datacentre, right->datacentre))
        return 0;
    return bytes_equal(left->rack, right->rack) ? 1 << 8 : 1;
}

/* Takes one after the other the member that is the least near to those taken before. */
static uint32_t spread_voters(const struct map_contents *contents, uint16_t *voters) {
    uint32_t *near = memory_allocate_zeroed(contents->member_count, sizeof *near);
    uint32_t count = 0;
    while (count < MAP_VOTERS_MAX) {
        uint16_t best = MAP_MEMBER_NONE;
        for (uint16_t i = 0; i < contents->member_count; i++) {
            bool may_vote = contents->members[i].standing == STANDING_SERVING;
            if (may_vote && near[i] != UINT32_MAX &&
                (best == MAP_MEMBER_NONE || near[i] < near[best]))
                best = i;
        }
        if (best == MAP_MEMBER_NONE)
            break;
        voters[count++] = best;
        for (uint16_t i = 0; i < contents->member_count; i++) {
            if (near[i] != UINT32_MAX)
                near[i] += nearness(&contents->members[best], &contents->members[i]);
        }
        near[best] = UINT32_MAX;
    }
    memory_release(near);
    return count;
}

static bool a_host_has_half(const struct map_member *members, const uint16_t *voters,
                            uint32_t count) {
    for (uint32_t i = 0; i < count; i++) {
        uint32_t votes = 0;
        for (uint32_t j = 0; j < count; j++)
            votes += bytes_equal(members[voters[i]].host, members[voters[j]].host);
        if (2 * votes >= count)
            return true;
    }
    return false;
}

uint32_t cluster_map_voters(const struct cluster_map *map, uint16_t voters[MAP_VOTERS_MAX]) {
    const struct map_contents *contents = &map->contents;
    uint32_t count = spread_voters(contents, voters);
    /* All members must find the same voters. Older programs drop none, and the first maps of two
     * founders can name different protocols. */
    if (contents->protocol < PROTOCOL_LIFETIMES || contents->version == 1)
        return count;
    /* The hosts took turns, so the last voters are those of the largest. */
    uint32_t kept = count;
    while (kept > 0 && a_host_has_half(contents->members, voters, kept))
        kept--;
    return kept > 0 ? kept : count;
}

bool map_changes_mode(const struct map_contents *map) {
    for (uint32_t i = 0; i < map->next_keyspace_count; i++) {
        const struct keyspace_config *next = &map->next_keyspaces[i];
        if (map_keyspace_at(map->keyspaces, map->keyspace_count, keyspace_scope(next))
                ->linearizable != next->linearizable)
            return true;
    }
    return false;
}
