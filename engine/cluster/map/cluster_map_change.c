#include "engine/cluster/map/cluster_map_change.h"

#include "engine/base/hash.h"
#include "engine/base/memory.h"
#include "engine/base/text.h"
#include "engine/cluster/map/cluster_map_draft.h"
#include "engine/cluster/map/cluster_map_keyspaces.h"
#include "engine/cluster/map/cluster_map_owners.h"
#include "engine/cluster/map/cluster_map_plan.h"
#include "engine/cluster/map/cluster_map_rules.h"
#include "engine/cluster/map/lost_centres.h"
#include "engine/cluster/map/member_address.h"
#include "engine/placement/key_places.h"

static struct cluster_map *refuse(struct buffer *problem, const char *sentence) {
    text_append(problem, sentence);
    return NULL;
}

/* Makes the map and ends the draft. */
static struct cluster_map *make(struct map_contents *draft, struct buffer *problem) {
    struct cluster_map *map = cluster_map_make(draft, problem);
    map_draft_deinit(draft);
    return map;
}

static bool is_no_wildcard(struct bytes name, struct bytes address, const char *setting,
                           struct buffer *problem) {
    if (!member_address_is_wildcard(address))
        return true;
    text_append(problem, "member ");
    text_append_quoted(problem, name, MAP_NAME_MAX);
    text_append(problem, ": nobody can reach it at the wildcard ");
    text_append_quoted(problem, address, MAP_TEXT_MAX);
    text_append(problem, ". Start it with ");
    text_append(problem, setting);
    text_append(problem, " HOST:PORT");
    return false;
}

/* Maps of earlier releases may hold wildcards, so this is no rule of the map itself. */
static bool newcomer_can_link(const struct cluster_map *map, const struct map_change *change,
                              struct buffer *problem) {
    if (change->kind != MAP_ADD && change->kind != MAP_REPLACE)
        return true;
    const struct map_contents *contents = cluster_map_contents(map);
    const struct map_member *newcomer = &change->member;
    bool can = is_no_wildcard(newcomer->name, newcomer->address, "--advertise-peers", problem) &&
               is_no_wildcard(newcomer->name, newcomer->client_address, "--advertise", problem);
    for (uint32_t i = 0; can && i < contents->member_count; i++) {
        const struct map_member *member = &contents->members[i];
        can = member->standing == STANDING_LOST || bytes_equal(member->name, change->name) ||
              is_no_wildcard(member->name, member->address, "--advertise-peers", problem);
    }
    return can;
}

static void complete(struct map_member *member) {
    member->id = hash64(member->name);
    if (member->host.size == 0)
        member->host = member->name;
}

/* The next owners own the partition. */
static void finish(struct map_partition *partition, uint64_t version) {
    partition->since = version;
    partition->moved++;
    partition->owners = partition->next;
    partition->next = (struct map_owners){0};
}

static void *copy(const void *items, uint32_t count, size_t item_size) {
    void *copied = memory_allocate(count * item_size);
    if (count > 0)
        memcpy(copied, items, count * item_size);
    return copied;
}

struct cluster_map *cluster_map_found(const struct map_contents *founding, struct buffer *problem) {
    struct map_contents draft = {.version = 1,
                                 .birth = founding->birth,
                                 .cluster = founding->cluster,
                                 .protocol = founding->protocol,
                                 .member_count = founding->member_count,
                                 .keyspace_count = founding->keyspace_count,
                                 .partition_count = founding->partition_count};
    if (draft.partition_count == 0 || draft.partition_count > MAP_PARTITIONS_MAX ||
        (draft.partition_count & (draft.partition_count - 1)) != 0)
        return refuse(problem, "the number of partitions must be a power of two up to 16384");
    draft.members = copy(founding->members, draft.member_count, sizeof *draft.members);
    draft.keyspaces = copy(founding->keyspaces, draft.keyspace_count, sizeof *draft.keyspaces);
    draft.partitions = memory_allocate_zeroed(draft.partition_count, sizeof *draft.partitions);
    for (uint32_t i = 0; i < draft.member_count; i++) {
        complete(&draft.members[i]);
        draft.members[i].standing = STANDING_SERVING;
    }
    if (draft.keyspace_count <= MAP_KEYSPACES_MAX) /* More are refused below. */
        key_places_found(draft.keyspaces, draft.keyspace_count);
    map_draft_arrange(&draft);
    if (!map_terms_are_valid(&draft, problem)) {
        map_draft_deinit(&draft);
        return NULL;
    }
    map_draft_place(&draft, NULL);
    for (uint32_t i = 0; i < draft.partition_count; i++)
        finish(&draft.partitions[i], 1);
    return make(&draft, problem);
}

/* Whether a commit of the map would be refused. */
static bool can_commit(const struct cluster_map *map, struct buffer *problem) {
    struct map_contents trial = map_draft_of(map);
    bool can = map_draft_apply_staged(&trial, problem);
    map_draft_deinit(&trial);
    return can;
}

/* What was planned may have become impossible since: a newcomer that is to leave serves by now. */
static bool plan_is_sound(const struct cluster_map *map, struct buffer *problem) {
    size_t before = problem->size;
    text_append(problem, "cancel the plan first, because it has become impossible: ");
    bool sound = can_commit(map, problem);
    if (sound)
        problem->size = before;
    return sound;
}

static void add_change(struct map_contents *draft, const struct map_change *change) {
    struct map_change *staged = &draft->staged[draft->staged_count++];
    *staged = *change;
    if (draft->protocol < PROTOCOL_INTEGRITY)
        staged->keyspace.former = (struct plain_terms){0};
    /* Release 0.9 reads only a number. */
    staged->keyspace.dw_is_w &= draft->protocol >= PROTOCOL_DEFAULTS;
    staged->member.standing = STANDING_JOINING;
    if (change->kind == MAP_PLACE)
        staged->member.name = change->name;
    complete(&staged->member);
}

static struct cluster_map *make_if_it_can_commit(struct map_contents *draft,
                                                 struct buffer *problem) {
    struct cluster_map *next = make(draft, problem);
    if (next == NULL || can_commit(next, problem))
        return next;
    cluster_map_destroy(next);
    return NULL;
}

/* `dropped`: what is staged of the member with this name is left out; null: nothing is. */
static struct cluster_map *stage(const struct cluster_map *map, const struct map_change *change,
                                 const struct bytes *dropped, struct buffer *problem) {
    if (!plan_is_sound(map, problem) || !newcomer_can_link(map, change, problem))
        return NULL;
    struct map_contents draft = map_draft_of(map);
    uint32_t kept = 0;
    for (uint32_t i = 0; i < draft.staged_count; i++) {
        const struct map_change *old = &draft.staged[i];
        struct bytes name = old->kind == MAP_ADD ? old->member.name : old->name;
        if (dropped == NULL || !bytes_equal(name, *dropped))
            draft.staged[kept++] = *old;
    }
    draft.staged_count = kept;
    add_change(&draft, change);
    return make_if_it_can_commit(&draft, problem);
}

struct cluster_map *cluster_map_set_plan(const struct cluster_map *map,
                                         const struct map_change *changes, uint32_t count,
                                         struct buffer *problem) {
    struct map_contents draft = map_draft_of(map);
    memory_release(draft.staged);
    draft.staged = memory_allocate(count * sizeof *changes);
    draft.staged_count = 0;
    for (uint32_t i = 0; i < count; i++)
        add_change(&draft, &changes[i]);
    return make_if_it_can_commit(&draft, problem);
}

struct cluster_map *cluster_map_stage(const struct cluster_map *map,
                                      const struct map_change *change, struct buffer *problem) {
    return stage(map, change, NULL, problem);
}

struct cluster_map *cluster_map_stage_anew(const struct cluster_map *map,
                                           const struct map_change *change,
                                           struct buffer *problem) {
    return stage(map, change, &change->member.name, problem);
}

struct cluster_map *cluster_map_cancel(const struct cluster_map *map, struct buffer *problem) {
    if (cluster_map_contents(map)->staged_count == 0)
        return refuse(problem, "nothing is planned");
    struct map_contents draft = map_draft_of(map);
    draft.staged_count = 0;
    return make(&draft, problem);
}

/* Partitions that wait for a newcomer count as moving once it is given up. In the joint phase they
 * would be read from next owners that were never filled. */
static bool gives_up_one_that_came(const struct map_contents *contents,
                                   const struct map_change *change) {
    for (uint32_t i = 0; i < contents->member_count; i++) {
        if (map_member_is_absent(&contents->members[i]) &&
            bytes_equal(contents->members[i].name, change->name))
            return false;
    }
    return change->kind == MAP_GIVE_UP;
}

bool cluster_map_may_commit(const struct cluster_map *map) {
    const struct map_contents *contents = cluster_map_contents(map);
    bool only_gives_up = true;
    for (uint32_t i = 0; i < contents->staged_count; i++)
        only_gives_up &= gives_up_one_that_came(contents, &contents->staged[i]);
    return !contents->is_joint || only_gives_up;
}

static void give_up_leaver(struct map_contents *draft, uint64_t id) {
    uint32_t place = 0;
    while (place < draft->member_count && draft->members[place].id != id)
        place++;
    CHECK(place < draft->member_count && draft->members[place].standing == STANDING_LEAVING);
    draft->members[place].standing = STANDING_LOST;
}

struct cluster_map *cluster_map_commit(const struct cluster_map *map, struct buffer *problem) {
    if (cluster_map_contents(map)->staged_count == 0)
        return refuse(problem, "nothing is planned");
    return cluster_map_commit_giving_up(map, NULL, 0, problem);
}

struct cluster_map *cluster_map_commit_giving_up(const struct cluster_map *map, const uint64_t *ids,
                                                 uint32_t count, struct buffer *problem) {
    if (!cluster_map_may_commit(map))
        return refuse(problem, "the last change is about to end: try again in a second");
    struct map_contents draft = map_draft_of(map);
    if (!map_draft_apply_staged(&draft, problem)) {
        map_draft_deinit(&draft);
        return NULL;
    }
    for (uint32_t i = 0; i < count; i++)
        give_up_leaver(&draft, ids[i]);
    if (!draft.is_joint)
        map_draft_place(&draft, cluster_map_contents(map));
    draft.staged_count = 0;
    map_draft_settle(&draft, false);
    return make(&draft, problem);
}

static bool number_of_owners_changes(const struct map_contents *map) {
    const struct map_partition *first = &map->partitions[0];
    for (uint32_t i = 0; i < map->partition_count; i++) {
        if (map->partitions[i].owners.count != first->owners.count)
            return false; /* release 0.2 has begun so, and some partitions have no move left */
    }
    return map_partition_target(first)->count != first->owners.count;
}

struct cluster_map *cluster_map_join(const struct cluster_map *map, struct buffer *problem) {
    struct map_contents draft = map_draft_of(map);
    uint32_t moving = 0;
    for (uint32_t i = 0; i < draft.partition_count; i++) {
        struct map_partition *partition = &draft.partitions[i];
        if (!map_partition_moves(&draft, partition))
            continue;
        partition->since = draft.version;
        moving++;
    }
    if (moving == 0 || draft.is_joint) {
        map_draft_deinit(&draft);
        return refuse(problem, "no partition waits for that");
    }
    /* Reads of all partitions go by other quorums from then on. */
    if (draft.next_keyspace_count > 0 && moving < draft.partition_count) {
        map_draft_deinit(&draft);
        return refuse(problem, "keyspaces change when all newcomers have come");
    }
    /* Nodes have one number of replicas for all partitions. */
    if (number_of_owners_changes(&draft) && moving < draft.partition_count) {
        map_draft_deinit(&draft);
        return refuse(problem, "the number of replicas changes when all newcomers have come");
    }
    draft.is_joint = true;
    return make(&draft, problem);
}

static bool is_owned_by_lost(const struct map_contents *draft) {
    for (uint32_t i = 0; i < draft->partition_count; i++) {
        const struct map_owners *owners = &draft->partitions[i].owners;
        for (uint32_t j = 0; j < owners->count; j++) {
            if (draft->members[owners->members[j]].standing == STANDING_LOST)
                return true;
        }
    }
    return false;
}

struct cluster_map *cluster_map_finish(const struct cluster_map *map, const uint16_t *partitions,
                                       uint32_t count, struct buffer *problem) {
    struct map_contents draft = map_draft_of(map);
    for (uint32_t i = 0; i < count; i++) {
        bool moves = partitions[i] < draft.partition_count &&
                     map_partition_moves(&draft, &draft.partitions[partitions[i]]);
        if (!moves) {
            text_append(problem, "partition ");
            text_append_u64(problem, partitions[i]);
            text_append(problem, " does not move");
            map_draft_deinit(&draft);
            return NULL;
        }
        finish(&draft.partitions[partitions[i]], draft.version);
    }
    /* One of the new owners was given up while they took over: the next change begins at once.
     * Leaving members stay for it, because they may keep hints for that one. */
    bool moves_on = is_owned_by_lost(&draft);
    map_draft_settle(&draft, !moves_on);
    if (!draft.is_joint && moves_on) {
        draft.staged_count = 0; /* what is only planned has no part in that */
        map_draft_place(&draft, cluster_map_contents(map));
        draft.staged_count = cluster_map_contents(map)->staged_count;
        map_draft_settle(&draft, false);
    }
    return make(&draft, problem);
}

/* Null: it can. */
static const char *why_not_renewed(const struct map_contents *map, uint16_t member) {
    if (member == MAP_MEMBER_NONE)
        return "only a member can begin another life";
    if (map->is_joint && map_member_is_absent(&map->members[member]))
        return "others change hands now: its partitions begin to move after that";
    return NULL;
}

struct cluster_map *cluster_map_renew_all(const struct cluster_map *map, const uint64_t *ids,
                                          const uint64_t *lives, uint32_t count,
                                          struct buffer *problem) {
    const struct map_contents *before = cluster_map_contents(map);
    struct map_contents draft = map_draft_of(map);
    for (uint32_t i = 0; i < count; i++) {
        uint16_t member = cluster_map_find(map, ids[i]);
        const char *reason = why_not_renewed(before, member);
        if (reason != NULL) {
            map_draft_deinit(&draft);
            return refuse(problem, reason);
        }
        draft.members[member].life = lives[i];
    }
    for (uint32_t i = 0; i < draft.partition_count; i++) {
        if (map_partition_moves(&draft, &draft.partitions[i]) !=
            map_partition_moves(before, &before->partitions[i]))
            draft.partitions[i].since = draft.version;
    }
    map_draft_settle(&draft, false);
    return make(&draft, problem);
}

struct cluster_map *cluster_map_renew(const struct cluster_map *map, uint64_t id, uint64_t life,
                                      struct buffer *problem) {
    return cluster_map_renew_all(map, &id, &life, 1, problem);
}

struct cluster_map *cluster_map_readdress(const struct cluster_map *map, uint64_t id,
                                          struct bytes address, struct bytes client_address,
                                          struct buffer *problem) {
    uint16_t member = cluster_map_find(map, id);
    if (member == MAP_MEMBER_NONE)
        return refuse(problem, "there is no such member");
    struct map_contents draft = map_draft_of(map);
    draft.members[member].address = address;
    draft.members[member].client_address = client_address;
    return make(&draft, problem);
}

struct keyspace_config map_keyspace_raised(const struct keyspace_config *keyspace,
                                           const struct bytes *keep_dw, uint32_t keep_count) {
    bool keeps_dw = false;
    for (uint32_t i = 0; i < keep_count; i++)
        keeps_dw |= bytes_equal(keep_dw[i], keyspace->name);
    return keyspace_config_raised(keyspace, keeps_dw);
}

/* Gives the keyspaces the defaults of PROTOCOL_DEFAULTS, also those of the plan. True if a promise
 * changes by that. */
static bool raise_keyspaces(struct map_contents *draft, const struct bytes *keep_dw,
                            uint32_t keep_count) {
    for (uint32_t i = 0; i < draft->staged_count; i++) {
        if (draft->staged[i].kind == MAP_KEYSPACE)
            draft->staged[i].keyspace =
                map_keyspace_raised(&draft->staged[i].keyspace, keep_dw, keep_count);
    }
    map_draft_begin_next_keyspaces(draft);
    bool changes = false;
    for (uint32_t i = 0; i < draft->next_keyspace_count; i++) {
        struct keyspace_config next =
            map_keyspace_raised(&draft->next_keyspaces[i], keep_dw, keep_count);
        changes |= !keyspace_promises_are_equal(&draft->next_keyspaces[i], &next);
        draft->next_keyspaces[i] = next;
    }
    return changes;
}

/* The plan is not committed by this. A move that is under way begins anew, so that its requests go
 * by the next promises too. */
static void move_for_promises(struct map_contents *draft, const struct map_contents *now) {
    uint32_t staged_count = draft->staged_count;
    draft->staged_count = 0;
    map_draft_place(draft, now);
    draft->staged_count = staged_count;
    for (uint32_t i = 0; i < draft->partition_count; i++)
        draft->partitions[i].since = draft->version;
    map_draft_settle(draft, false);
}

struct cluster_map *cluster_map_upgrade(const struct cluster_map *map, uint32_t protocol,
                                        const struct bytes *keep_dw, uint32_t keep_count,
                                        struct buffer *problem) {
    const struct map_contents *now = cluster_map_contents(map);
    if (protocol <= now->protocol)
        return refuse(problem, "the cluster's version can only rise");
    struct map_contents draft = map_draft_of(map);
    draft.protocol = protocol;
    if (now->protocol >= PROTOCOL_DEFAULTS || protocol < PROTOCOL_DEFAULTS)
        return make(&draft, problem);
    if (!raise_keyspaces(&draft, keep_dw, keep_count)) {
        if (now->next_keyspace_count == 0)
            map_draft_take_next_keyspaces(&draft);
        return make(&draft, problem);
    }
    if (now->is_joint) {
        map_draft_deinit(&draft);
        return refuse(problem, "the last change is about to end: try again in a second");
    }
    move_for_promises(&draft, now);
    return make(&draft, problem);
}

/* A forced map cannot wait for the end of the joint phase. All writes of that phase are on the
 * former owners too, so reads may go back to them. */
static void stream_again(struct map_contents *draft) {
    for (uint32_t i = 0; draft->is_joint && i < draft->partition_count; i++) {
        if (draft->partitions[i].next.count > 0)
            draft->partitions[i].since = draft->version;
    }
    draft->is_joint = false;
}

/* A newcomer that has not reported its life does so itself: its partitions begin to move then. */
struct cluster_map *cluster_map_force(const struct cluster_map *map, const struct map_fate *fates,
                                      struct buffer *problem) {
    const struct map_contents *before = cluster_map_contents(map);
    struct map_contents draft = map_draft_of(map);
    draft.version = before->version + MAP_FORCED_LEAP;
    draft.staged_count = 0;
    bool gives_up = false, has_dropped = false;
    struct bytes heir = {0};
    for (uint32_t i = 0; i < draft.member_count; i++) {
        struct map_member *member = &draft.members[i];
        heir = fates[i].is_heir ? member->datacentre : heir;
        gives_up |= fates[i].is_lost;
        if (fates[i].is_lost && map_member_is_absent(member))
            stream_again(&draft);
        if (fates[i].is_lost)
            member->standing = STANDING_LOST;
        else if (member->standing != STANDING_LOST && !map_member_is_absent(member))
            member->life = fates[i].life;
    }
    if (!lost_centres_drop(&draft, heir, &has_dropped, problem) ||
        !map_terms_are_valid(&draft, problem)) {
        map_draft_deinit(&draft);
        return NULL;
    }
    if (has_dropped)
        stream_again(&draft);
    if (gives_up && !draft.is_joint)
        map_draft_place(&draft, before);
    map_draft_settle(&draft, false);
    return make(&draft, problem);
}
