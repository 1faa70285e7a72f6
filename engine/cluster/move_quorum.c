#include "engine/cluster/move_quorum.h"

#include "engine/base/memory.h"
#include "engine/base/text.h"

/* What holds so far for the keys of one of the target keyspaces. */
static const struct keyspace_config *present_terms(const struct map_contents *map,
                                                   const struct keyspace_config *target) {
    return map_keyspace_of(map->keyspaces, map->keyspace_count, target->prefix);
}

static const struct keyspace_config *with_least_w(const struct map_contents *map) {
    uint32_t count;
    const struct keyspace_config *targets = map_target_keyspaces(map, &count);
    const struct keyspace_config *least = present_terms(map, &targets[0]);
    for (uint32_t i = 1; i < count; i++) {
        const struct keyspace_config *now = present_terms(map, &targets[i]);
        least = now->w < least->w ? now : least;
    }
    return least;
}

uint8_t move_quorum_spare(const struct map_contents *map, uint32_t partition) {
    CHECK(partition < map->partition_count);
    uint8_t w = with_least_w(map)->w, replicas = map->partitions[partition].owners.count;
    CHECK(w > 0 && replicas > 0);
    return (uint8_t)((w < replicas ? w : replicas) - 1);
}

/* --- the present phase ------------------------------------------------------------------------ */

/* Nobody waits for one that was given up, nor for a joining node that has not come. */
static bool counts(const struct map_member *member) {
    return !map_member_is_absent(member) && member->standing != STANDING_LOST;
}

/* Streaming needs all that stay. Beyond that, a member that is down is not waited for itself. */
static enum move_reason own_part(const struct map_contents *map, const struct move_member *state,
                                 const struct map_member *member) {
    bool leaves = map_member_leaves(member);
    if (!counts(member) || (state->is_down && (leaves || map->is_joint)))
        return MOVE_GOES_ON;
    if (!state->has_map)
        return MOVE_NEEDS_MAP;
    return state->is_ready || (!leaves && map->is_joint) ? MOVE_GOES_ON : MOVE_NEEDS_READY;
}

/* Each request by the old map must ask a replica that refuses it, because it has the new one. A
 * leaving node counts like the others: it may be cut off, and still answer its clients. */
static enum move_reason old_requests(const struct map_contents *map,
                                     const struct move_member *members, uint32_t member,
                                     const struct keyspace_config *keyspace) {
    uint32_t quorum = map->is_joint ? keyspace->r : keyspace->w;
    for (uint32_t i = 0; i < map->partition_count; i++) {
        const struct map_owners *owners = &map->partitions[i].owners;
        uint32_t unaware = 0;
        bool is_among = false;
        for (uint32_t j = 0; j < owners->count && (j < keyspace->n || keyspace->centres.count > 0);
             j++) {
            uint32_t owner = owners->members[j];
            unaware += counts(&map->members[owner]) && !members[owner].has_map;
            is_among |= owner == member;
        }
        if (!is_among || !map_partition_moves(map, &map->partitions[i]))
            continue;
        if (unaware >= quorum)
            return map->is_joint ? MOVE_NEEDS_READS : MOVE_NEEDS_WRITES;
        if (unaware == owners->count)
            return MOVE_NEEDS_REPLICAS;
    }
    return MOVE_GOES_ON;
}

/* No write may miss the next replicas when reads begin to ask them alone. No read may ask the
 * former ones alone when writes cease to wait for these, where reads are to meet writes. */
static struct move_wait fencing(const struct map_contents *map, const struct move_member *members,
                                uint32_t member) {
    uint32_t count;
    const struct keyspace_config *targets = map_target_keyspaces(map, &count);
    bool is_unaware = counts(&map->members[member]) && !members[member].has_map;
    for (uint32_t i = 0; is_unaware && i < count; i++) {
        const struct keyspace_config *now = present_terms(map, &targets[i]);
        bool matters =
            !map->is_joint || map_reads_meet_writes(now) || map_reads_meet_writes(&targets[i]);
        enum move_reason reason = matters ? old_requests(map, members, member, now) : MOVE_GOES_ON;
        if (reason != MOVE_GOES_ON)
            return (struct move_wait){reason, member, now};
    }
    return (struct move_wait){0};
}

static bool is_unready_leaver(const struct map_contents *map, const struct move_member *members,
                              uint32_t member) {
    return map->members[member].standing == STANDING_LEAVING &&
           !(members[member].has_map && members[member].is_ready);
}

static bool is_replica(const struct map_owners *owners, uint32_t n, uint32_t member) {
    for (uint32_t i = 0; i < owners->count && i < n; i++) {
        if (owners->members[i] == member)
            return true;
    }
    return false;
}

/* The fewest copies that a write needs among the next replicas, where the member can be a fallback.
 * That is less than w if they are fewer, or if the keyspace lowers it. */
static uint32_t least_next_quorum(const struct map_contents *map, const struct keyspace_config *now,
                                  const struct keyspace_config *target, uint32_t member) {
    uint32_t least = now->w;
    for (uint32_t i = 0; i < map->partition_count; i++) {
        const struct map_partition *partition = &map->partitions[i];
        if (!map_partition_moves(map, partition) || is_replica(&partition->owners, now->n, member))
            continue;
        least = target->w < least ? target->w : least;
        least = partition->next.count < least ? partition->next.count : least;
    }
    return least;
}

/* A sloppy write may reach the next replicas by hints alone, and dead leavers may keep all. */
static struct move_wait hints(const struct map_contents *map, const struct move_member *members,
                              uint32_t member) {
    uint32_t gone = 0;
    if (!is_unready_leaver(map, members, member))
        return (struct move_wait){0};
    for (uint32_t i = 0; i < map->member_count; i++)
        gone += is_unready_leaver(map, members, i) || map->members[i].standing == STANDING_LOST;
    for (uint32_t i = 0; i < map->keyspace_count; i++) {
        if (map->keyspaces[i].sloppy && gone >= map->keyspaces[i].w)
            return (struct move_wait){MOVE_NEEDS_WRITES, member, &map->keyspaces[i]};
    }
    uint32_t count;
    const struct keyspace_config *targets = map_target_keyspaces(map, &count);
    for (uint32_t i = 0; i < count; i++) {
        const struct keyspace_config *now = present_terms(map, &targets[i]);
        if (now->sloppy && gone >= least_next_quorum(map, now, &targets[i], member))
            return (struct move_wait){MOVE_NEEDS_HINTS, member, now};
    }
    return (struct move_wait){0};
}

/* Only the replica itself knows whether its disk has lost keys that the next ones never got. */
static struct move_wait only_copies(const struct map_contents *map,
                                    const struct move_member *members, uint32_t member) {
    if (map->is_joint || !is_unready_leaver(map, members, member))
        return (struct move_wait){0};
    const struct keyspace_config *single = NULL;
    for (uint32_t i = 0; i < map->keyspace_count; i++)
        single = map->keyspaces[i].n == 1 ? &map->keyspaces[i] : single;
    for (uint32_t i = 0; i < map->partition_count; i++) {
        const struct map_owners *owners = &map->partitions[i].owners;
        if (map->partitions[i].next.count == 0)
            continue;
        if (owners->count == 1 && owners->members[0] == member)
            return (struct move_wait){MOVE_NEEDS_REPLICAS, member, NULL};
        for (uint32_t j = 0; single != NULL && j < owners->count; j++) {
            if (owners->members[j] == member && (j == 0 || single->centres.count > 0))
                return (struct move_wait){MOVE_NEEDS_WRITES, member, single};
        }
    }
    return (struct move_wait){0};
}

static struct move_wait quorum_part(const struct map_contents *map,
                                    const struct move_member *members, uint32_t member) {
    struct move_wait wait = fencing(map, members, member);
    if (wait.reason == MOVE_GOES_ON)
        wait = hints(map, members, member);
    return wait.reason != MOVE_GOES_ON ? wait : only_copies(map, members, member);
}

struct move_wait move_quorum_check(const struct map_contents *map,
                                   const struct move_member *members) {
    struct move_wait wait = {0};
    for (uint32_t i = 0; wait.reason == MOVE_GOES_ON && i < map->member_count; i++)
        wait = (struct move_wait){own_part(map, &members[i], &map->members[i]), i, NULL};
    for (uint32_t i = 0; wait.reason == MOVE_GOES_ON && i < map->member_count; i++) {
        wait = quorum_part(map, members, i);
        CHECK(wait.reason == MOVE_GOES_ON || members[i].is_down);
    }
    return wait;
}

/* --- the remaining phases --------------------------------------------------------------------- */

/* The others get ready only by a session with the member, if too many replicas are gone. */
static struct move_wait streaming(const struct map_contents *map, const struct move_member *members,
                                  uint32_t member) {
    for (uint32_t i = 0; i < map->partition_count; i++) {
        const struct map_owners *owners = &map->partitions[i].owners;
        uint32_t gone = 0;
        bool is_among = false;
        for (uint32_t j = 0; j < owners->count; j++) {
            uint32_t owner = owners->members[j];
            gone += members[owner].is_down || map->members[owner].standing == STANDING_LOST;
            is_among |= owner == member;
        }
        if (!is_among || map->partitions[i].next.count == 0 || gone <= move_quorum_spare(map, i))
            continue;
        const struct keyspace_config *least = with_least_w(map);
        return (struct move_wait){gone >= least->w ? MOVE_NEEDS_WRITES : MOVE_NEEDS_REPLICAS,
                                  member, least};
    }
    return (struct move_wait){0};
}

struct move_wait move_quorum_forecast(const struct map_contents *map, const bool *is_down,
                                      uint32_t member) {
    CHECK(member < map->member_count && is_down[member]);
    struct move_member down = {.is_down = true}, up = {.has_map = true, .is_ready = true};
    struct move_wait wait = {own_part(map, &down, &map->members[member]), member, NULL};
    if (wait.reason != MOVE_GOES_ON)
        wait.reason = MOVE_NEEDS_MEMBER;
    if (wait.reason != MOVE_GOES_ON || !counts(&map->members[member]))
        return wait;
    struct map_contents ahead = *map;
    struct move_member *members = memory_allocate(map->member_count * sizeof *members);
    ahead.members = memory_allocate(map->member_count * sizeof *ahead.members);
    for (uint32_t i = 0; i < map->member_count; i++) {
        ahead.members[i] = map->members[i];
        ahead.members[i].life = 1;
        /* One that streaming needs anyway will be back by the time the quorums matter. */
        bool stays_down = is_down[i] && own_part(&ahead, &down, &ahead.members[i]) == MOVE_GOES_ON;
        members[i] = stays_down ? down : up;
    }
    if (!ahead.is_joint)
        wait = streaming(&ahead, members, member);
    if (wait.reason == MOVE_GOES_ON)
        wait = quorum_part(&ahead, members, member);
    ahead.is_joint = true;
    if (wait.reason == MOVE_GOES_ON)
        wait = quorum_part(&ahead, members, member);
    memory_release(ahead.members);
    memory_release(members);
    return wait;
}

static void explain_quorum(const struct keyspace_config *keyspace, bool reads, struct buffer *to) {
    uint32_t quorum = reads ? keyspace->r : keyspace->w;
    text_append(to, "keyspace ");
    text_append_quoted(to, keyspace->name, MAP_TEXT_MAX);
    text_append(to, reads ? " has r = " : " has w = ");
    text_append_u64(to, quorum);
    text_append(to, quorum == 1 ? ", so it may " : ", so it and others that are down may ");
    text_append(to, reads ? "be cut off and give old values" : "have all copies of a write");
}

void move_quorum_explain(const struct move_wait *wait, struct buffer *to) {
    switch (wait->reason) {
    case MOVE_GOES_ON:
        break;
    case MOVE_NEEDS_MEMBER:
        text_append(to, "every member that stays must take part");
        break;
    case MOVE_NEEDS_MAP:
        text_append(to, "it has yet to report the newest cluster map");
        break;
    case MOVE_NEEDS_READY:
        text_append(to, "it has yet to report that it is ready");
        break;
    case MOVE_NEEDS_WRITES:
    case MOVE_NEEDS_READS:
        explain_quorum(wait->keyspace, wait->reason == MOVE_NEEDS_READS, to);
        break;
    case MOVE_NEEDS_HINTS:
        text_append(to, "it may keep the only hints for the few replicas that remain");
        break;
    case MOVE_NEEDS_REPLICAS:
        text_append(to, "all owners of some of its partitions are down");
        break;
    }
}
