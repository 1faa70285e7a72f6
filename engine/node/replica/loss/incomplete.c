#include "engine/node/replica/loss/incomplete.h"

#include "engine/base/bits.h"
#include "engine/base/memory.h"
#include "engine/base/min_max.h"

void incomplete_init(struct incomplete_ranges *incomplete, uint32_t partition_count) {
    *incomplete = (struct incomplete_ranges){
        .of = memory_allocate_zeroed(partition_count, sizeof *incomplete->of),
        .partition_count = partition_count};
}

void incomplete_forget_sessions(struct incomplete_ranges *incomplete) {
    memory_release(incomplete->intact);
    incomplete->intact = NULL;
}

void incomplete_deinit(struct incomplete_ranges *incomplete) {
    directories_deinit(&incomplete->directories);
    incomplete_forget_sessions(incomplete);
    memory_release(incomplete->of);
}

static uint32_t all_keyspaces(const struct incomplete_ranges *incomplete) {
    return (uint32_t)(((uint64_t)1 << incomplete->keyspace_count) - 1);
}

void incomplete_check(const struct incomplete_ranges *incomplete) {
    uint32_t open = 0, count = 0, reported = 0;
    for (uint32_t i = 0; incomplete->open > 0 && i < incomplete->partition_count; i++) {
        const struct incomplete_range *range = &incomplete->of[i];
        CHECK((incomplete_keyspaces(range) & ~all_keyspaces(incomplete)) == 0);
        CHECK((range->reported & ~incomplete_in(incomplete, (uint16_t)i)) == 0);
        open += incomplete_keyspaces(range) != 0;
        count += incomplete_keyspaces(range) != range->dormant;
        reported += range->reported != 0;
    }
    CHECK(open == incomplete->open && count == incomplete->count &&
          reported == incomplete->reported);
    directories_check(&incomplete->directories);
}

static uint32_t *intact_of(struct incomplete_ranges *incomplete, uint16_t partition) {
    if (incomplete->intact == NULL)
        incomplete->intact =
            memory_allocate_zeroed((size_t)incomplete->partition_count * incomplete->keyspace_count,
                                   sizeof *incomplete->intact);
    return &incomplete->intact[(size_t)partition * incomplete->keyspace_count];
}

/* Every change of an incomplete range comes through here, so the counts stay right. */
static void update(struct incomplete_ranges *incomplete, uint16_t partition,
                   struct incomplete_range next) {
    CHECK(partition < incomplete->partition_count);
    struct incomplete_range *range = &incomplete->of[partition];
    uint32_t before = incomplete_keyspaces(range), after = incomplete_keyspaces(&next);
    next.dormant &= after;
    next.hopeless &= after & ~next.dormant;
    next.reported &= next.hopeless;
    incomplete->open = incomplete->open - (before != 0) + (after != 0);
    incomplete->count = incomplete->count - (before != range->dormant) + (after != next.dormant);
    incomplete->reported = incomplete->reported - (range->reported != 0) + (next.reported != 0);
    incomplete->is_unsaved |=
        range->open[INCOMPLETE_OF_DIRECTORY] != next.open[INCOMPLETE_OF_DIRECTORY] ||
        range->open[INCOMPLETE_ANY_KEY] != next.open[INCOMPLETE_ANY_KEY] ||
        range->open[INCOMPLETE_DIVERGED] != next.open[INCOMPLETE_DIVERGED] ||
        range->reported != next.reported;
    incomplete->changes += memcmp(range, &next, sizeof next) != 0;
    *range = next;
}

/* --- keyspaces and replicas ------------------------------------------------------------------- */

static uint32_t first_covering(const struct key_scope *scopes, uint32_t count,
                               struct key_scope inner) {
    uint32_t i = 0;
    while (i + 1 < count && !key_scope_covers(scopes[i], inner))
        i++;
    return i;
}

static uint32_t heirs_of(const uint32_t *heirs, uint32_t keyspaces) {
    uint32_t all = 0;
    for (uint32_t i = 0; i < INCOMPLETE_KEYSPACES_MAX; i++)
        all |= (keyspaces >> i & 1) != 0 ? heirs[i] : 0;
    return all;
}

void incomplete_take_keyspaces(struct incomplete_ranges *incomplete,
                               const struct key_scope *keyspaces, uint32_t count) {
    uint32_t heirs[INCOMPLETE_KEYSPACES_MAX] = {
        0}; /* for each former keyspace, those with its keys */
    CHECK(count > 0 && count <= INCOMPLETE_KEYSPACES_MAX);
    for (uint32_t i = 0; i < count; i++)
        heirs[first_covering(incomplete->keyspaces, incomplete->keyspace_count, keyspaces[i])] |=
            1U << i;
    bool is_same = count == incomplete->keyspace_count;
    for (uint32_t i = 0; i < incomplete->keyspace_count; i++) {
        heirs[i] |= 1U << first_covering(keyspaces, count, incomplete->keyspaces[i]);
        is_same &= heirs[i] == 1U << i;
    }
    for (uint32_t partition = 0; !is_same && partition < incomplete->partition_count; partition++) {
        const struct incomplete_range *range = &incomplete->of[partition];
        struct incomplete_range next = {0};
        for (uint32_t service = 0; service < SERVICES; service++)
            next.astray[service] = heirs_of(heirs, range->astray[service]);
        for (uint32_t kind = 0; kind < INCOMPLETE_KINDS; kind++)
            next.open[kind] = heirs_of(heirs, range->open[kind]);
        update(incomplete, (uint16_t)partition, next);
    }
    if (!is_same)
        incomplete_forget_sessions(incomplete);
    memcpy(incomplete->keyspaces, keyspaces, count * sizeof *keyspaces);
    incomplete->keyspace_count = count;
}

void incomplete_replicas_changed(struct incomplete_ranges *incomplete) {
    incomplete_forget_sessions(incomplete);
    for (uint32_t i = 0; i < incomplete->directories.records.count; i++) {
        incomplete->is_unsaved |= incomplete->directories.records.items[i].compared.size > 0;
        buffer_clear(&incomplete->directories.records.items[i].compared);
    }
}

/* --- opening ---------------------------------------------------------------------------------- */

void incomplete_open(struct incomplete_ranges *incomplete, uint16_t partition,
                     enum incomplete_kind kind, uint32_t keyspaces) {
    CHECK(partition < incomplete->partition_count && kind < INCOMPLETE_KINDS);
    struct incomplete_range next = incomplete->of[partition];
    next.open[kind] |= keyspaces & all_keyspaces(incomplete);
    update(incomplete, partition, next);
    if (incomplete->intact != NULL)
        memset(intact_of(incomplete, partition), 0,
               incomplete->keyspace_count * sizeof *incomplete->intact);
    for (uint32_t i = 0; i < incomplete->directories.records.count; i++)
        incomplete->is_unsaved |=
            bitmap_put(&incomplete->directories.records.items[i].compared, partition, false);
}

static void renew_record(struct incomplete_ranges *incomplete) {
    directories_renew(&incomplete->directories);
    incomplete->is_unsaved = true;
    incomplete->changes++;
}

/* The directory lists no partition any more, and lacks all that the others have taken. */
void incomplete_miss_original(struct incomplete_ranges *incomplete) {
    uint32_t count;
    struct directory *records =
        directories_of(&incomplete->directories, incomplete->directories.self, &count);
    for (uint32_t i = 0; i < count; i++)
        records[i].is_missed = records[i].id != incomplete->directories.own;
    for (uint32_t i = 0; i < incomplete->partition_count; i++) {
        (void)bitmap_put(&directories_own(&incomplete->directories)->unlisted, i, true);
        incomplete_open(incomplete, (uint16_t)i, INCOMPLETE_OF_DIRECTORY, ~0U);
    }
    incomplete->is_restored = false;
    renew_record(incomplete);
}

void incomplete_begin_restored(struct incomplete_ranges *incomplete, uint64_t id) {
    directories_take_own(&incomplete->directories, incomplete->directories.self, id);
    renew_record(incomplete);
    incomplete_replicas_changed(incomplete);
    incomplete->is_restored = true;
}

/* The last record of the former id voids the sessions that peers have had with the snapshot. */
void incomplete_roll_back(struct incomplete_ranges *incomplete, uint64_t id) {
    renew_record(incomplete);
    directories_take_own(&incomplete->directories, incomplete->directories.self, id);
    incomplete_miss_original(incomplete);
}

bool incomplete_diverge(struct incomplete_ranges *incomplete, enum service earlier) {
    bool opens_any = false;
    for (uint32_t i = 0; i < incomplete->partition_count; i++) {
        uint32_t astray = 0;
        for (uint32_t service = 0; service <= earlier; service++)
            astray |= incomplete->of[i].astray[service];
        if (astray == 0)
            continue;
        for (uint32_t service = 0; service < SERVICES; service++)
            incomplete->of[i].astray[service] &= ~astray;
        incomplete_open(incomplete, (uint16_t)i, INCOMPLETE_DIVERGED, astray);
        opens_any = true;
    }
    return opens_any;
}

/* A directory that has never voted cannot go by what another one has listed. Any other takes off
 * its list what the other has listed since `before`, or it would pass for the later of the two. */
static void miss_directory(struct incomplete_ranges *incomplete,
                           const struct directory_record *other, const struct directory *before,
                           uint32_t by_consensus) {
    struct directory *own = directories_own(&incomplete->directories);
    directories_find(&incomplete->directories, other->member, other->id)->is_missed = true;
    bool is_new = own->generation == 0 && !incomplete->was_confirmed;
    /* A peer may gossip our old directory record again. Keep it apart from the new record. */
    renew_record(incomplete);
    for (uint32_t i = 0; i < incomplete->partition_count; i++) {
        bool is_listed = !bitmap_has(other->unlisted, i);
        bool was_listed = before->id != 0 && !bitmap_has(buffer_bytes(&before->unlisted), i);
        if (is_new || (is_listed && !was_listed))
            (void)bitmap_put(&own->unlisted, i, true);
        bool has_all_votes = !is_listed && !bitmap_has(buffer_bytes(&own->unlisted), i);
        incomplete_open(incomplete, (uint16_t)i, INCOMPLETE_OF_DIRECTORY,
                        has_all_votes ? ~by_consensus : ~0U);
    }
}

/* Then records may be forgotten that this directory has never heard of, and what they list. */
static bool is_forgotten(const struct directories *known, struct bytes records) {
    uint32_t others = 0;
    struct directory_record record;
    for (struct reader reader = reader_of(records); directories_next(&reader, &record);)
        others += record.member == known->self && record.id != known->own;
    return others >= DIRECTORIES_PER_MEMBER;
}

/* True when the record has told something new of this node's other directory. */
static bool hear_of_own(struct incomplete_ranges *incomplete, const struct directory_record *record,
                        uint32_t by_consensus) {
    const struct directory *kept =
        directories_find(&incomplete->directories, record->member, record->id);
    struct directory before = {.id = kept == NULL ? 0 : kept->id};
    if (kept != NULL)
        buffer_append(&before.unlisted, buffer_bytes(&kept->unlisted));
    bool is_news = directories_merge(&incomplete->directories, record);
    if (is_news && record->id != incomplete->directories.own)
        miss_directory(incomplete, record, &before, by_consensus);
    buffer_deinit(&before.unlisted);
    return is_news;
}

/* Only a directory that has missed another one leaves partitions unlisted. */
static bool has_lost_directory(const struct incomplete_ranges *incomplete,
                               const struct statement *told) {
    const struct directory *peer =
        directories_find(&incomplete->directories, told->member, told->directory);
    bool has = false;
    for (uint32_t i = 0; peer != NULL && !has && i < incomplete->partition_count; i++)
        has = bitmap_has(buffer_bytes(&peer->unlisted), i);
    return has;
}

bool incomplete_hear(struct incomplete_ranges *incomplete, const struct statement *told,
                     uint32_t by_consensus) {
    struct directories *known = &incomplete->directories;
    struct directory_record record;
    bool is_about_self = false, misses = false;
    uint64_t stranger = 0;
    for (struct reader reader = reader_of(told->records); directories_next(&reader, &record);) {
        uint32_t count;
        bool is_own = record.member == known->self;
        stranger = directories_of(known, record.member, &count) == NULL ? record.member : stranger;
        if (!(is_own ? hear_of_own(incomplete, &record, by_consensus)
                     : directories_merge(known, &record)))
            continue;
        incomplete->is_unsaved = true;
        is_about_self |= is_own;
        misses |= is_own && record.id != known->own;
        /* A replica that has vouched for its data may not have known of this directory. A member
         * without records has vouched for nothing, and may be a removed one that peers still
         * name. */
        if (record.member != stranger &&
            (record.member != told->member || record.id != told->directory)) {
            incomplete_forget_sessions(incomplete);
            buffer_clear(&directories_find(known, record.member, record.id)->compared);
        }
    }
    /* Not all members were restored then, so the operator has not chosen to go back in time. */
    if (incomplete->is_restored && has_lost_directory(incomplete, told)) {
        incomplete_miss_original(incomplete);
        misses = true;
    }
    if (misses && is_forgotten(known, told->records)) {
        for (uint32_t i = 0; i < incomplete->partition_count; i++)
            incomplete_open(incomplete, (uint16_t)i, INCOMPLETE_ANY_KEY, ~0U);
    }
    /* If the other directory returns, it must find news of this one. */
    if (is_about_self)
        renew_record(incomplete);
    return misses;
}

/* --- who is intact ---------------------------------------------------------------------------- */

/* Whether the peer says that it has no incomplete range where this node has one. */
static bool vouches(const struct incomplete_ranges *incomplete, const struct partition_view *view,
                    uint32_t keyspace, const struct statement *told) {
    struct bytes theirs = statement_leaves(told, incomplete->keyspaces[keyspace]);
    struct leaf_range partition = leaf_range_of_partition(view->partition);
    return incomplete_is_any_key(&incomplete->of[view->partition], keyspace)
               ? !leaf_ranges_meet(theirs, partition)
               : !leaf_ranges_share(view->quarantined, theirs, partition);
}

/* Rule 4. Of the writes that the peer and a missed directory have both acknowledged, the session
 * gave the peer the earlier ones, and it took the later ones itself. */
static bool is_witness(const struct incomplete_ranges *incomplete,
                       const struct partition_view *view, uint32_t keyspace,
                       const struct statement *told) {
    const struct incomplete_range *range = &incomplete->of[view->partition];
    uint32_t count,
        damaged = range->open[INCOMPLETE_ANY_KEY] | range->open[INCOMPLETE_IN_QUARANTINE];
    if (view->keyspaces[keyspace].is_linearizable || (damaged >> keyspace & 1) != 0)
        return false;
    const struct directory *own =
        directories_of(&incomplete->directories, incomplete->directories.self, &count);
    bool misses_any = false;
    for (uint32_t i = 0; i < count; i++) {
        struct directory_record record;
        if (own[i].is_missed && !(directories_look_up(told->records, &own[i], &record) &&
                                  record.generation >= own[i].generation &&
                                  bitmap_has(record.compared, view->partition)))
            return false;
        misses_any |= own[i].is_missed;
    }
    return misses_any;
}

static bool can_fill(const struct incomplete_ranges *incomplete, const struct partition_view *view,
                     uint32_t keyspace, const struct statement *told) {
    return vouches(incomplete, view, keyspace, told) ||
           is_witness(incomplete, view, keyspace, told);
}

void incomplete_note_session(struct incomplete_ranges *incomplete,
                             const struct partition_view *view, uint32_t place,
                             const struct statement *told) {
    uint32_t open = incomplete_in(incomplete, view->partition);
    CHECK(place < RING_LIST_MAX);
    if (open == 0)
        return;
    struct directory *peer =
        directories_find(&incomplete->directories, told->member, told->directory);
    if (peer != NULL && !told->is_damaged && bitmap_put(&peer->compared, view->partition, true)) {
        incomplete->is_unsaved = true;
        incomplete->changes++;
    }
    for (uint32_t i = 0; told->is_aware && i < incomplete->keyspace_count; i++) {
        if ((open >> i & 1) != 0 && can_fill(incomplete, view, i, told))
            intact_of(incomplete, view->partition)[i] |= 1U << place;
    }
}

static bool fills_centre(const struct partition_view *view, uint32_t replicas, uint32_t lacking) {
    for (uint32_t place = 0; place < RING_LIST_MAX; place++) {
        uint32_t there = view->centres[place] & replicas;
        if (bits_count(there & lacking) * 2 > bits_count(there))
            return true;
    }
    return false;
}

/* Whether every write quorum has one of these places. With w = 1 that never holds after a loss, and
 * whoever chose it has accepted what one disk may take. A member that is given up is one more lost
 * disk, which the operator accepts only by force, or by giving up all replicas. */
static bool meets_quorums(const struct partition_view *view, uint32_t keyspace, uint32_t places) {
    for (uint32_t i = 0; i < 2; i++) {
        uint32_t replicas = view->keyspaces[keyspace].sides[i].replicas;
        uint32_t w = view->keyspaces[keyspace].sides[i].w, kept = replicas & ~view->given_up;
        uint32_t counted = view->is_forced ? kept : replicas, lacking = counted & ~places;
        if (kept == 0 ? replicas != 0
                      : bits_count(lacking) < min_u32(bits_count(counted), max_u32(w, 2)))
            return true;
        if (kept != 0 && view->keyspaces[keyspace].sides[i].is_local &&
            !fills_centre(view, counted, lacking))
            return true;
    }
    return false;
}

bool incomplete_could_be_filled(const struct incomplete_ranges *incomplete,
                                const struct partition_view *view) {
    for (uint32_t i = 0; i < incomplete->keyspace_count; i++) {
        uint32_t intact = 0;
        for (uint32_t place = 0; place < RING_LIST_MAX; place++) {
            if (view->peers[place] != NULL && vouches(incomplete, view, i, view->peers[place]))
                intact |= 1U << place;
        }
        if (view->keyspaces[i].is_replica && !meets_quorums(view, i, intact))
            return false;
    }
    return true;
}

/* --- closing ---------------------------------------------------------------------------------- */

enum progress { NEEDS_OPERATOR, NEEDS_SESSIONS, NEEDS_OPINION, NEEDS_LISTING, IS_FILLED };

/* What the peers have last said gives hope. Only a session proves it. A peer that this process has
 * yet to hear raises no report, and ends none. */
static enum progress progress_of(struct incomplete_ranges *incomplete,
                                 const struct partition_view *view, uint32_t keyspace) {
    uint32_t intact = intact_of(incomplete, view->partition)[keyspace], hopeful = 0, storing = 0;
    bool is_reported = (incomplete->of[view->partition].reported >> keyspace & 1) != 0;
    for (uint32_t place = 0; place < RING_LIST_MAX; place++) {
        const struct statement *told = view->peers[place];
        if (told == NULL || (is_reported && told->member == 0) ||
            !can_fill(incomplete, view, keyspace, told))
            continue;
        hopeful |= 1U << place;
        storing |= (uint32_t)(told->is_aware && told->has_stored) << place;
    }
    bool is_of_directory =
        (incomplete->of[view->partition].open[INCOMPLETE_OF_DIRECTORY] >> keyspace & 1) != 0;
    bool must_be_known = view->keyspaces[keyspace].has_votes && is_of_directory;
    bool has_diverged =
        (incomplete->of[view->partition].open[INCOMPLETE_DIVERGED] >> keyspace & 1) != 0;
    if (has_diverged || !meets_quorums(view, keyspace, must_be_known ? hopeful : hopeful | intact))
        return NEEDS_OPERATOR;
    if (!meets_quorums(view, keyspace, intact))
        return NEEDS_SESSIONS;
    if (is_of_directory && !view->has_second_opinion)
        return NEEDS_OPINION;
    struct bytes unlisted = buffer_bytes(&directories_own(&incomplete->directories)->unlisted);
    bool must_list =
        view->keyspaces[keyspace].is_linearizable && bitmap_has(unlisted, view->partition);
    return must_be_known && (must_list || !meets_quorums(view, keyspace, storing)) ? NEEDS_LISTING
                                                                                   : IS_FILLED;
}

static void close_in(struct incomplete_range *range, uint32_t keyspaces) {
    for (uint32_t kind = 0; kind < INCOMPLETE_KINDS; kind++)
        range->open[kind] &= ~keyspaces;
}

/* A quarantined key that has no other replica is left to only_copy.h. */
static void follow_placement(struct incomplete_ranges *incomplete,
                             const struct partition_view *view) {
    struct incomplete_range next = incomplete->of[view->partition];
    next.dormant = 0;
    for (uint32_t i = 0; i < incomplete->keyspace_count; i++) {
        next.dormant |= (uint32_t)!view->keyspaces[i].is_replica << i;
        if (view->keyspaces[i].is_only_copy)
            next.open[INCOMPLETE_IN_QUARANTINE] &= ~(1U << i);
    }
    next.dormant &= ~next.open[INCOMPLETE_DIVERGED];
    if (view->has_newest_map)
        close_in(&next, next.dormant);
    update(incomplete, view->partition, next);
}

static void forget_missed(struct incomplete_ranges *incomplete) {
    incomplete_replicas_changed(incomplete);
    for (uint32_t i = 0; i < incomplete->directories.records.count; i++)
        incomplete->directories.records.items[i].is_missed = false;
}

/* A next replica votes before it is filled, so it lists the partition at once. */
bool incomplete_review(struct incomplete_ranges *incomplete, const struct partition_view *view) {
    follow_placement(incomplete, view);
    struct incomplete_range next = incomplete->of[view->partition];
    uint32_t open = incomplete_in(incomplete, view->partition), reported = next.reported;
    bool wants_sessions = false, lists = false;
    next.hopeless = 0;
    for (uint32_t i = 0; i < incomplete->keyspace_count; i++) {
        const struct keyspace_replicas *keyspace = &view->keyspaces[i];
        if (!keyspace->is_replica && (open >> i & 1) == 0)
            continue;
        enum progress progress =
            (open >> i & 1) == 0 ? IS_FILLED : progress_of(incomplete, view, i);
        next.hopeless |= (uint32_t)(progress == NEEDS_OPERATOR) << i;
        lists |= keyspace->is_linearizable && (keyspace->is_next || (open >> i & 1) == 0);
        if (!view->is_compared)
            continue;
        next.reported = next.hopeless & (reported | ~view->withheld);
        wants_sessions |= progress == NEEDS_SESSIONS;
        lists |= keyspace->is_linearizable && progress >= NEEDS_LISTING;
        close_in(&next, (uint32_t)(progress == IS_FILLED) << i);
    }
    update(incomplete, view->partition, next);
    if ((lists || incomplete_keyspaces(&next) == 0) &&
        bitmap_put(&directories_own(&incomplete->directories)->unlisted, view->partition, false))
        renew_record(incomplete);
    if (incomplete->open == 0)
        forget_missed(incomplete);
    return wants_sessions;
}

void incomplete_resume_report(struct incomplete_ranges *incomplete, uint16_t partition,
                              uint32_t keyspaces) {
    struct incomplete_range next = incomplete->of[partition];
    next.hopeless = next.reported |= keyspaces;
    update(incomplete, partition, next);
}

void incomplete_accept(struct incomplete_ranges *incomplete, uint16_t partition,
                       uint32_t keyspaces) {
    struct incomplete_range next = incomplete->of[partition];
    close_in(&next, next.reported & keyspaces);
    update(incomplete, partition, next);
}
