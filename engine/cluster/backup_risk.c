#include "engine/cluster/backup_risk.h"

#include "engine/base/min_max.h"
#include "engine/data/backup_merge.h"
#include "engine/data/backup_statement.h"

struct member_evidence {
    bool is_absent, has_statement;
    struct backup_statement statement;
};

struct partition_evidence {
    LIST_OF(uint16_t) in_sync; /* the replicas that are */
    LIST_OF(uint16_t) list;    /* replicas and fallbacks */
    struct timestamp move_until;
};

/* Members go by their places in the map. */
struct evidence {
    const struct cluster_map *map;
    const struct map_contents *contents;
    struct member_evidence *members;
    struct partition_evidence *partitions;
    struct timestamp *known; /* by tree: the most that any replica knows */
    struct backup_risk *risk;
};

/* A member that may have acknowledged a write. */
struct holder {
    uint16_t member;
    bool is_owner;
    enum backup_missing missing;
};

/* The writes of one keyspace to one partition. */
struct writes {
    uint32_t partition;
    const struct keyspace_config *keyspace;
    uint32_t w, pw, dw;
    enum quorum_place place;
    bool has_hints, has_moved;
    struct timestamp known;
    LIST_OF(struct holder) holders; /* the owners first */
};

static bool has_member(const uint16_t *members, uint32_t count, uint32_t member) {
    for (uint32_t i = 0; i < count; i++) {
        if (members[i] == member)
            return true;
    }
    return false;
}

/* --- what the members say --------------------------------------------------------------------- */

static void take_partition(struct evidence *evidence, uint16_t member,
                           const struct stated_partition *stated) {
    const struct backup_statement *statement = &evidence->members[member].statement;
    struct partition_evidence *partition = &evidence->partitions[stated->partition];
    if (stated->is_in_sync)
        *LIST_ADD(&partition->in_sync) = member;
    partition->move_until = timestamp_earlier(partition->move_until, statement->move_until);
    for (uint32_t i = 0; i < stated->count; i++) {
        uint16_t listed =
            cluster_map_find(evidence->map, statement->lists.items[stated->first + i]);
        if (listed != MAP_MEMBER_NONE &&
            !has_member(partition->list.items, partition->list.count, listed))
            *LIST_ADD(&partition->list) = listed;
    }
}

static void take_witness(struct evidence *evidence, uint16_t place,
                         const struct backup_witness *witness, struct timestamp *known) {
    uint32_t partitions = evidence->contents->partition_count, trees = MAP_CLASSES_MAX * partitions;
    struct member_evidence *member = &evidence->members[place];
    const struct backup_statement *statement = &member->statement;
    member->is_absent = witness->is_absent;
    member->has_statement = backup_statement_decode(witness->statement, &member->statement) &&
                            backup_knowledge_decode(witness->knowledge, known, trees);
    if (!member->has_statement)
        return;
    for (uint32_t i = 0; i < trees; i++)
        evidence->known[i] = timestamp_later(evidence->known[i], known[i]);
    for (uint32_t i = 0; i < statement->partitions.count; i++) {
        if (statement->partitions.items[i].partition < partitions)
            take_partition(evidence, place, &statement->partitions.items[i]);
    }
    uint8_t *least_w = &evidence->risk->least_w;
    if (statement->least_w != 0 && (*least_w == 0 || statement->least_w < *least_w))
        *least_w = statement->least_w;
}

static void gather(struct evidence *evidence, const struct backup_witness *witnesses) {
    const struct map_contents *map = evidence->contents;
    size_t trees = (size_t)MAP_CLASSES_MAX * map->partition_count;
    struct timestamp *known = memory_allocate_zeroed(trees, sizeof *known);
    evidence->known = memory_allocate_zeroed(trees, sizeof *known);
    evidence->members = memory_allocate_zeroed(map->member_count, sizeof *evidence->members);
    evidence->partitions =
        memory_allocate_zeroed(map->partition_count, sizeof *evidence->partitions);
    for (uint32_t i = 0; i < map->partition_count; i++)
        evidence->partitions[i].move_until.value = UINT64_MAX;
    for (uint32_t i = 0; i < map->member_count; i++)
        take_witness(evidence, (uint16_t)i, &witnesses[i], known);
    memory_release(known);
}

static void evidence_deinit(struct evidence *evidence) {
    for (uint32_t i = 0; i < evidence->contents->member_count; i++)
        backup_statement_deinit(&evidence->members[i].statement);
    for (uint32_t i = 0; i < evidence->contents->partition_count; i++) {
        LIST_DEINIT(&evidence->partitions[i].in_sync);
        LIST_DEINIT(&evidence->partitions[i].list);
    }
    memory_release(evidence->members);
    memory_release(evidence->partitions);
    memory_release(evidence->known);
}

/* --- who is missing --------------------------------------------------------------------------- */

/* A request that asks for less may also do without pw, dw and the data centres. */
static void choose_quorum(const struct evidence *evidence, uint32_t n, struct writes *writes) {
    const struct keyspace_config *keyspace = writes->keyspace;
    uint8_t asked = evidence->risk->least_w;
    writes->w = min_u32(min_u32(keyspace->w, n), asked != 0 ? asked : n);
    writes->pw = asked != 0 ? 0 : min_u32(keyspace->pw, n);
    writes->dw = asked != 0 ? 0 : min_u32(keyspace->dw, n);
    writes->place = asked != 0 ? QUORUM_ANYWHERE : keyspace->w_place;
    writes->has_hints = keyspace->sloppy && evidence->contents->member_count > n &&
                        writes->pw < (writes->place == QUORUM_ANYWHERE ? writes->w : n);
}

static void find_holders(const struct evidence *evidence, const struct map_owners *owners,
                         struct writes *writes) {
    uint32_t n = owners->count;
    const struct map_contents *map = evidence->contents;
    const struct partition_evidence *partition = &evidence->partitions[writes->partition];
    uint32_t others = writes->has_moved ? map->member_count : partition->list.count;
    writes->holders.count = 0;
    for (uint32_t i = 0; i < n; i++)
        *LIST_ADD(&writes->holders) = (struct holder){owners->members[i], true, MISSING_NOT};
    for (uint32_t i = 0; writes->has_hints && i < others; i++) {
        uint16_t member = writes->has_moved ? (uint16_t)i : partition->list.items[i];
        if (!has_member(owners->members, n, member) && !map_member_is_absent(&map->members[member]))
            *LIST_ADD(&writes->holders) = (struct holder){member, false, MISSING_NOT};
    }
}

/* Null unless the member may have acknowledged these writes. */
static const struct holder *find_holder(const struct writes *writes, uint16_t member) {
    for (uint32_t i = 0; i < writes->holders.count; i++) {
        if (writes->holders.items[i].member == member)
            return &writes->holders.items[i];
    }
    return NULL;
}

/* In a move, the replicas on both sides get copies of writes that they have not acknowledged. */
static bool is_replica(const struct evidence *evidence, const struct writes *writes,
                       uint16_t member) {
    const struct map_partition *partition = &evidence->contents->partitions[writes->partition];
    const struct holder *holder = find_holder(writes, member);
    if (holder != NULL && holder->is_owner)
        return true;
    return map_partition_moves(evidence->contents, partition) &&
           (has_member(partition->owners.members, partition->owners.count, member) ||
            has_member(partition->next.members, partition->next.count, member));
}

/* If not, the backup lacks nothing that the cluster has. Fallbacks get hints even where pw keeps
 * them out of the quorum. */
static bool absent_may_have_copies(const struct evidence *evidence, const struct writes *writes) {
    const struct partition_evidence *partition = &evidence->partitions[writes->partition];
    for (uint32_t i = 0; i < evidence->contents->member_count; i++) {
        if (!evidence->members[i].is_absent)
            continue;
        if (find_holder(writes, (uint16_t)i) != NULL || is_replica(evidence, writes, (uint16_t)i))
            return true;
        if (writes->keyspace->sloppy && has_member(partition->list.items, partition->list.count, i))
            return true;
    }
    return false;
}

/* Whether the holder may have shared a write with this other holder, and lost its own copy.
 *
 * An absent one must have said that it keeps no last copy. That goes for a holder that knows of no
 * loss too: it has started empty, and cannot tell a first start from a lost disk. Only those that
 * remember an earlier life can, so it must also have met the holders that answer. A joining member
 * has kept no hints. */
static bool may_have_shared(const struct evidence *evidence, const struct holder *holder,
                            const struct holder *other, const struct stated_peer *peer) {
    bool knows_of_loss = evidence->members[holder->member].statement.loss_until.value != 0;
    if (!knows_of_loss && evidence->contents->members[holder->member].standing == STANDING_JOINING)
        return false;
    if (evidence->members[other->member].is_absent)
        return peer->is_unseen || peer->is_unmet;
    return peer->is_unmet && !knows_of_loss;
}

static enum backup_missing why_missing(const struct evidence *evidence, const struct writes *writes,
                                       const struct holder *holder) {
    const struct member_evidence *member = &evidence->members[holder->member];
    const struct partition_evidence *partition = &evidence->partitions[writes->partition];
    const struct backup_statement *statement = &member->statement;
    if (member->is_absent)
        return MISSING_ABSENT;
    if (!member->has_statement)
        return MISSING_SILENT;
    if (holder->is_owner &&
        !has_member(partition->in_sync.items, partition->in_sync.count, holder->member))
        return MISSING_OUT_OF_SYNC;
    bool is_durable =
        writes->dw >= writes->w && (writes->place == QUORUM_ANYWHERE || writes->keyspace->dw_is_w);
    bool doubts_hints = timestamp_is_later(statement->loss_until, writes->known);
    for (uint32_t i = 0; i < statement->peers.count; i++) {
        const struct stated_peer *peer = &statement->peers.items[i];
        uint16_t place = cluster_map_find(evidence->map, peer->id);
        const struct holder *other = find_holder(writes, place);
        if (holder->is_owner && is_replica(evidence, writes, place) &&
            evidence->members[place].is_absent) {
            if (peer->is_uncompared && !is_durable)
                return MISSING_RESTARTED;
            /* A wiped replica can get in sync by its first map, before it learns of the move. */
            if (peer->is_unmet && other == NULL)
                return MISSING_UNMET;
        }
        doubts_hints |= other != NULL && may_have_shared(evidence, holder, other, peer);
    }
    if (!doubts_hints || !writes->has_hints)
        return MISSING_NOT;
    return statement->loss_until.value == 0 ? MISSING_EMPTY : MISSING_HINTS;
}

/* --- whether they are a quorum ---------------------------------------------------------------- */

struct tally {
    uint32_t owners, missing, missing_owners;
};

/* `centre` is null for all. */
static struct tally count_in(const struct evidence *evidence, const struct writes *writes,
                             const struct bytes *centre) {
    struct tally tally = {0};
    for (uint32_t i = 0; i < writes->holders.count; i++) {
        const struct holder *holder = &writes->holders.items[i];
        if (centre != NULL &&
            !bytes_equal(*centre, evidence->contents->members[holder->member].datacentre))
            continue;
        tally.owners += holder->is_owner;
        tally.missing += holder->missing != MISSING_NOT;
        tally.missing_owners += holder->is_owner && holder->missing != MISSING_NOT;
    }
    return tally;
}

/* A replica that has left since may have minted the write. */
static bool missing_are_quorum(const struct evidence *evidence, const struct writes *writes) {
    struct tally all = count_in(evidence, writes, NULL);
    uint32_t minters = writes->has_moved ? 0 : 1;
    if (all.missing_owners < minters || all.missing_owners < writes->pw)
        return false;
    if (writes->place == QUORUM_ANYWHERE)
        return all.missing >= writes->w;
    bool in_one = false, in_each = true;
    for (uint32_t i = 0; i < all.owners; i++) {
        const struct map_member *owner =
            &evidence->contents->members[writes->holders.items[i].member];
        struct tally there = count_in(evidence, writes, &owner->datacentre);
        in_one |= there.missing >= most_of(there.owners) && there.missing_owners >= minters;
        in_each &= there.missing >= most_of(there.owners);
    }
    return writes->place == QUORUM_LOCAL ? in_one : in_each;
}

/* --- all writes ------------------------------------------------------------------------------- */

static void note_risk(struct evidence *evidence, const struct writes *writes) {
    const struct map_contents *map = evidence->contents;
    struct backup_risk *risk = evidence->risk;
    risk->count += !risk->partitions[writes->partition];
    risk->partitions[writes->partition] = true;
    risk->keyspaces |= 1U << (map_keyspace_at(map->keyspaces, map->keyspace_count,
                                              keyspace_scope(writes->keyspace)) -
                              map->keyspaces);
    for (uint32_t i = 0; i < writes->holders.count; i++) {
        const struct holder *holder = &writes->holders.items[i];
        if (risk->members[holder->member] == MISSING_NOT)
            risk->members[holder->member] = holder->missing;
    }
}

static void judge_writes(struct evidence *evidence, const struct map_owners *all,
                         struct writes *writes) {
    struct map_owners owners = map_owners_of(all, writes->keyspace);
    choose_quorum(evidence, owners.count, writes);
    uint32_t count;
    const struct keyspace_config *targets = map_target_keyspaces(evidence->contents, &count);
    uint32_t key_class =
        map_keyspace_at(targets, count, keyspace_scope(writes->keyspace))->key_class;
    writes->known =
        evidence->known[key_class * evidence->contents->partition_count + writes->partition];
    writes->has_moved =
        timestamp_is_later(evidence->partitions[writes->partition].move_until, writes->known);
    find_holders(evidence, &owners, writes);
    if (!absent_may_have_copies(evidence, writes))
        return;
    for (uint32_t i = 0; i < writes->holders.count; i++)
        writes->holders.items[i].missing = why_missing(evidence, writes, &writes->holders.items[i]);
    if (missing_are_quorum(evidence, writes))
        note_risk(evidence, writes);
}

static void judge_keyspaces(struct evidence *evidence, const struct keyspace_config *keyspaces,
                            uint32_t count, bool of_next) {
    const struct map_contents *map = evidence->contents;
    struct writes writes = {0};
    for (; writes.partition < map->partition_count; writes.partition++) {
        const struct map_partition *partition = &map->partitions[writes.partition];
        for (writes.keyspace = keyspaces; writes.keyspace < keyspaces + count; writes.keyspace++)
            judge_writes(evidence, of_next ? map_partition_target(partition) : &partition->owners,
                         &writes);
    }
    LIST_DEINIT(&writes.holders);
}

/* Until the first change, each founder writes by the quorums in its own file. */
static void judge_other_map(struct evidence *evidence, struct bytes bytes) {
    if (bytes.size == 0 || bytes_equal(bytes, cluster_map_bytes(evidence->map)))
        return;
    struct buffer ignored = {0};
    struct cluster_map *other = cluster_map_decode(bytes, &ignored);
    if (other != NULL)
        judge_keyspaces(evidence, cluster_map_contents(other)->keyspaces,
                        cluster_map_contents(other)->keyspace_count, false);
    cluster_map_destroy(other);
    buffer_deinit(&ignored);
}

struct backup_risk backup_risk_judge(const struct cluster_map *map,
                                     const struct backup_witness *witnesses) {
    const struct map_contents *contents = cluster_map_contents(map);
    struct backup_risk risk = {
        .partitions = memory_allocate_zeroed(contents->partition_count, sizeof *risk.partitions),
        .members = memory_allocate_zeroed(contents->member_count, sizeof *risk.members)};
    struct evidence evidence = {.map = map, .contents = contents, .risk = &risk};
    gather(&evidence, witnesses);
    judge_keyspaces(&evidence, contents->keyspaces, contents->keyspace_count, false);
    uint32_t count;
    const struct keyspace_config *targets = map_target_keyspaces(contents, &count);
    if (contents->is_joint)
        judge_keyspaces(&evidence, targets, count, true);
    for (uint32_t i = 0; i < contents->member_count; i++)
        judge_other_map(&evidence, witnesses[i].map);
    evidence_deinit(&evidence);
    return risk;
}

void backup_risk_deinit(struct backup_risk *risk) {
    memory_release(risk->partitions);
    memory_release(risk->members);
    *risk = (struct backup_risk){0};
}

const char *backup_missing_text(enum backup_missing reason) {
#define AS_TEXT(name, text) text,
    static const char *const TEXTS[] = {BACKUP_MISSING_REASONS(AS_TEXT)};
#undef AS_TEXT
    return TEXTS[reason];
}
