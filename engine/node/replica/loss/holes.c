#include "engine/node/replica/loss/holes.h"

#include "engine/base/bits.h"
#include "engine/base/memory.h"
#include "engine/base/min_max.h"

void holes_init(struct holes *holes, uint32_t partition_count) {
    *holes = (struct holes){.of = memory_allocate_zeroed(partition_count, sizeof *holes->of),
                            .partition_count = partition_count};
}

void holes_forget_sessions(struct holes *holes) {
    memory_release(holes->intact);
    holes->intact = NULL;
}

void holes_deinit(struct holes *holes) {
    directories_deinit(&holes->directories);
    holes_forget_sessions(holes);
    memory_release(holes->of);
}

static uint32_t all_keyspaces(const struct holes *holes) {
    return (uint32_t)(((uint64_t)1 << holes->keyspace_count) - 1);
}

void holes_check(const struct holes *holes) {
    uint32_t open = 0, count = 0, reported = 0;
    for (uint32_t i = 0; holes->open > 0 && i < holes->partition_count; i++) {
        const struct hole *hole = &holes->of[i];
        CHECK((hole_keyspaces(hole) & ~all_keyspaces(holes)) == 0);
        CHECK((hole->reported & ~holes_in(holes, (uint16_t)i)) == 0);
        open += hole_keyspaces(hole) != 0;
        count += hole_keyspaces(hole) != hole->dormant;
        reported += hole->reported != 0;
    }
    CHECK(open == holes->open && count == holes->count && reported == holes->reported);
    directories_check(&holes->directories);
}

static uint32_t *intact_of(struct holes *holes, uint16_t partition) {
    if (holes->intact == NULL)
        holes->intact = memory_allocate_zeroed(
            (size_t)holes->partition_count * holes->keyspace_count, sizeof *holes->intact);
    return &holes->intact[(size_t)partition * holes->keyspace_count];
}

/* Every change of a hole comes through here, so the counts stay right. */
static void update(struct holes *holes, uint16_t partition, struct hole next) {
    CHECK(partition < holes->partition_count);
    struct hole *hole = &holes->of[partition];
    uint32_t before = hole_keyspaces(hole), after = hole_keyspaces(&next);
    next.dormant &= after;
    next.hopeless &= after & ~next.dormant;
    next.reported &= next.hopeless;
    holes->open = holes->open - (before != 0) + (after != 0);
    holes->count = holes->count - (before != hole->dormant) + (after != next.dormant);
    holes->reported = holes->reported - (hole->reported != 0) + (next.reported != 0);
    holes->is_unsaved |= hole->open[HOLE_OF_DIRECTORY] != next.open[HOLE_OF_DIRECTORY] ||
                         hole->open[HOLE_WHOLE] != next.open[HOLE_WHOLE] ||
                         hole->open[HOLE_DIVERGED] != next.open[HOLE_DIVERGED] ||
                         hole->reported != next.reported;
    holes->changes += memcmp(hole, &next, sizeof next) != 0;
    *hole = next;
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
    for (uint32_t i = 0; i < HOLES_KEYSPACES_MAX; i++)
        all |= (keyspaces >> i & 1) != 0 ? heirs[i] : 0;
    return all;
}

void holes_take_keyspaces(struct holes *holes, const struct key_scope *keyspaces, uint32_t count) {
    uint32_t heirs[HOLES_KEYSPACES_MAX] = {0}; /* for each former keyspace, those with its keys */
    CHECK(count > 0 && count <= HOLES_KEYSPACES_MAX);
    for (uint32_t i = 0; i < count; i++)
        heirs[first_covering(holes->keyspaces, holes->keyspace_count, keyspaces[i])] |= 1U << i;
    bool is_same = count == holes->keyspace_count;
    for (uint32_t i = 0; i < holes->keyspace_count; i++) {
        heirs[i] |= 1U << first_covering(keyspaces, count, holes->keyspaces[i]);
        is_same &= heirs[i] == 1U << i;
    }
    for (uint32_t partition = 0; !is_same && partition < holes->partition_count; partition++) {
        const struct hole *hole = &holes->of[partition];
        struct hole next = {0};
        for (uint32_t service = 0; service < SERVICES; service++)
            next.astray[service] = heirs_of(heirs, hole->astray[service]);
        for (uint32_t kind = 0; kind < HOLE_KINDS; kind++)
            next.open[kind] = heirs_of(heirs, hole->open[kind]);
        update(holes, (uint16_t)partition, next);
    }
    if (!is_same)
        holes_forget_sessions(holes);
    memcpy(holes->keyspaces, keyspaces, count * sizeof *keyspaces);
    holes->keyspace_count = count;
}

void holes_replicas_changed(struct holes *holes) {
    holes_forget_sessions(holes);
    for (uint32_t i = 0; i < holes->directories.notes.count; i++) {
        holes->is_unsaved |= holes->directories.notes.items[i].compared.size > 0;
        buffer_clear(&holes->directories.notes.items[i].compared);
    }
}

/* --- opening ---------------------------------------------------------------------------------- */

void holes_open(struct holes *holes, uint16_t partition, enum hole_kind kind, uint32_t keyspaces) {
    CHECK(partition < holes->partition_count && kind < HOLE_KINDS);
    struct hole next = holes->of[partition];
    next.open[kind] |= keyspaces & all_keyspaces(holes);
    update(holes, partition, next);
    if (holes->intact != NULL)
        memset(intact_of(holes, partition), 0, holes->keyspace_count * sizeof *holes->intact);
    for (uint32_t i = 0; i < holes->directories.notes.count; i++)
        holes->is_unsaved |=
            bitmap_put(&holes->directories.notes.items[i].compared, partition, false);
}

static void renew_note(struct holes *holes) {
    directories_renew(&holes->directories);
    holes->is_unsaved = true;
    holes->changes++;
}

/* The directory gives up its claims, and lacks all that the others have taken. */
void holes_miss_original(struct holes *holes) {
    uint32_t count;
    struct directory *notes = directories_of(&holes->directories, holes->directories.self, &count);
    for (uint32_t i = 0; i < count; i++)
        notes[i].is_missed = notes[i].id != holes->directories.own;
    for (uint32_t i = 0; i < holes->partition_count; i++) {
        (void)bitmap_put(&directories_own(&holes->directories)->unclaimed, i, true);
        holes_open(holes, (uint16_t)i, HOLE_OF_DIRECTORY, ~0U);
    }
    holes->is_restored = false;
    renew_note(holes);
}

void holes_begin_restored(struct holes *holes, uint64_t id) {
    directories_take_own(&holes->directories, holes->directories.self, id);
    renew_note(holes);
    holes_replicas_changed(holes);
    holes->is_restored = true;
}

/* The last note of the former id voids the sessions that peers have had with the snapshot. */
void holes_roll_back(struct holes *holes, uint64_t id) {
    renew_note(holes);
    directories_take_own(&holes->directories, holes->directories.self, id);
    holes_miss_original(holes);
}

bool holes_diverge(struct holes *holes, enum service earlier) {
    bool opens_any = false;
    for (uint32_t i = 0; i < holes->partition_count; i++) {
        uint32_t astray = 0;
        for (uint32_t service = 0; service <= earlier; service++)
            astray |= holes->of[i].astray[service];
        if (astray == 0)
            continue;
        for (uint32_t service = 0; service < SERVICES; service++)
            holes->of[i].astray[service] &= ~astray;
        holes_open(holes, (uint16_t)i, HOLE_DIVERGED, astray);
        opens_any = true;
    }
    return opens_any;
}

/* A directory that has never been the one of record cannot go by what another has claimed. One that
 * has gives up what the other has claimed since `before`, or its claim would pass for the later. */
static void miss_directory(struct holes *holes, const struct directory_note *other,
                           const struct directory *before, uint32_t by_consensus) {
    struct directory *own = directories_own(&holes->directories);
    directories_find(&holes->directories, other->member, other->id)->is_missed = true;
    bool is_new = own->generation == 0 && !holes->was_confirmed;
    /* Peers may repeat the last note, whose claims must not be merged into the next one. */
    renew_note(holes);
    for (uint32_t i = 0; i < holes->partition_count; i++) {
        bool is_claimed = !bitmap_has(other->unclaimed, i);
        bool was_claimed = before->id != 0 && !bitmap_has(buffer_bytes(&before->unclaimed), i);
        if (is_new || (is_claimed && !was_claimed))
            (void)bitmap_put(&own->unclaimed, i, true);
        bool has_all_votes = !is_claimed && !bitmap_has(buffer_bytes(&own->unclaimed), i);
        holes_open(holes, (uint16_t)i, HOLE_OF_DIRECTORY, has_all_votes ? ~by_consensus : ~0U);
    }
}

/* Then notes may be forgotten that this directory has never heard of, with their claims. */
static bool is_forgotten(const struct directories *known, struct bytes notes) {
    uint32_t others = 0;
    struct directory_note note;
    for (struct reader reader = reader_of(notes); directories_next(&reader, &note);)
        others += note.member == known->self && note.id != known->own;
    return others >= DIRECTORIES_PER_MEMBER;
}

/* True when the note has told something new of this node's other directory. */
static bool hear_of_own(struct holes *holes, const struct directory_note *note,
                        uint32_t by_consensus) {
    const struct directory *kept = directories_find(&holes->directories, note->member, note->id);
    struct directory before = {.id = kept == NULL ? 0 : kept->id};
    if (kept != NULL)
        buffer_append(&before.unclaimed, buffer_bytes(&kept->unclaimed));
    bool is_news = directories_merge(&holes->directories, note);
    if (is_news && note->id != holes->directories.own)
        miss_directory(holes, note, &before, by_consensus);
    buffer_deinit(&before.unclaimed);
    return is_news;
}

/* Only a directory that has missed another one leaves partitions unclaimed. */
static bool has_lost_directory(const struct holes *holes, const struct statement *told) {
    const struct directory *peer =
        directories_find(&holes->directories, told->member, told->directory);
    bool has = false;
    for (uint32_t i = 0; peer != NULL && !has && i < holes->partition_count; i++)
        has = bitmap_has(buffer_bytes(&peer->unclaimed), i);
    return has;
}

bool holes_hear(struct holes *holes, const struct statement *told, uint32_t by_consensus) {
    struct directories *known = &holes->directories;
    struct directory_note note;
    bool is_about_self = false, misses = false;
    uint64_t stranger = 0;
    for (struct reader reader = reader_of(told->notes); directories_next(&reader, &note);) {
        uint32_t count;
        bool is_own = note.member == known->self;
        stranger = directories_of(known, note.member, &count) == NULL ? note.member : stranger;
        if (!(is_own ? hear_of_own(holes, &note, by_consensus) : directories_merge(known, &note)))
            continue;
        holes->is_unsaved = true;
        is_about_self |= is_own;
        misses |= is_own && note.id != known->own;
        /* A replica that has vouched for its data may not have known of this directory. A member
         * without notes has vouched for nothing, and may be a removed one that peers still name. */
        if (note.member != stranger &&
            (note.member != told->member || note.id != told->directory)) {
            holes_forget_sessions(holes);
            buffer_clear(&directories_find(known, note.member, note.id)->compared);
        }
    }
    /* Not all members were restored then, so the operator has not chosen to go back in time. */
    if (holes->is_restored && has_lost_directory(holes, told)) {
        holes_miss_original(holes);
        misses = true;
    }
    if (misses && is_forgotten(known, told->notes)) {
        for (uint32_t i = 0; i < holes->partition_count; i++)
            holes_open(holes, (uint16_t)i, HOLE_WHOLE, ~0U);
    }
    /* If the other directory returns, it must find news of this one. */
    if (is_about_self)
        renew_note(holes);
    return misses;
}

/* --- who is intact ---------------------------------------------------------------------------- */

/* Whether the peer says that it has no hole where this node has one. */
static bool vouches(const struct holes *holes, const struct partition_view *view, uint32_t keyspace,
                    const struct statement *told) {
    struct bytes theirs = statement_leaves(told, holes->keyspaces[keyspace]);
    struct leaf_range partition = leaf_range_of_partition(view->partition);
    return hole_is_whole(&holes->of[view->partition], keyspace)
               ? !leaf_ranges_meet(theirs, partition)
               : !leaf_ranges_share(view->quarantined, theirs, partition);
}

/* Rule 4. Of the writes that the peer and a missed directory have both acknowledged, the session
 * gave the peer the earlier ones, and it took the later ones itself. */
static bool is_witness(const struct holes *holes, const struct partition_view *view,
                       uint32_t keyspace, const struct statement *told) {
    const struct hole *hole = &holes->of[view->partition];
    uint32_t count, damaged = hole->open[HOLE_WHOLE] | hole->open[HOLE_IN_QUARANTINE];
    if (view->keyspaces[keyspace].is_linearizable || (damaged >> keyspace & 1) != 0)
        return false;
    const struct directory *own =
        directories_of(&holes->directories, holes->directories.self, &count);
    bool misses_any = false;
    for (uint32_t i = 0; i < count; i++) {
        struct directory_note note;
        if (own[i].is_missed &&
            !(directories_look_up(told->notes, &own[i], &note) &&
              note.generation >= own[i].generation && bitmap_has(note.compared, view->partition)))
            return false;
        misses_any |= own[i].is_missed;
    }
    return misses_any;
}

static bool can_fill(const struct holes *holes, const struct partition_view *view,
                     uint32_t keyspace, const struct statement *told) {
    return vouches(holes, view, keyspace, told) || is_witness(holes, view, keyspace, told);
}

void holes_note_session(struct holes *holes, const struct partition_view *view, uint32_t place,
                        const struct statement *told) {
    uint32_t open = holes_in(holes, view->partition);
    CHECK(place < RING_LIST_MAX);
    if (open == 0)
        return;
    struct directory *peer = directories_find(&holes->directories, told->member, told->directory);
    if (peer != NULL && !told->is_damaged && bitmap_put(&peer->compared, view->partition, true)) {
        holes->is_unsaved = true;
        holes->changes++;
    }
    for (uint32_t i = 0; told->is_aware && i < holes->keyspace_count; i++) {
        if ((open >> i & 1) != 0 && can_fill(holes, view, i, told))
            intact_of(holes, view->partition)[i] |= 1U << place;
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

bool holes_could_be_filled(const struct holes *holes, const struct partition_view *view) {
    for (uint32_t i = 0; i < holes->keyspace_count; i++) {
        uint32_t intact = 0;
        for (uint32_t place = 0; place < RING_LIST_MAX; place++) {
            if (view->peers[place] != NULL && vouches(holes, view, i, view->peers[place]))
                intact |= 1U << place;
        }
        if (view->keyspaces[i].is_replica && !meets_quorums(view, i, intact))
            return false;
    }
    return true;
}

/* --- closing ---------------------------------------------------------------------------------- */

enum progress { NEEDS_OPERATOR, NEEDS_SESSIONS, NEEDS_OPINION, NEEDS_CLAIM, IS_FILLED };

/* What the peers have last said gives hope. Only a session proves it. A peer that this process has
 * yet to hear raises no report, and ends none. */
static enum progress progress_of(struct holes *holes, const struct partition_view *view,
                                 uint32_t keyspace) {
    uint32_t intact = intact_of(holes, view->partition)[keyspace], hopeful = 0, storing = 0;
    bool is_reported = (holes->of[view->partition].reported >> keyspace & 1) != 0;
    for (uint32_t place = 0; place < RING_LIST_MAX; place++) {
        const struct statement *told = view->peers[place];
        if (told == NULL || (is_reported && told->member == 0) ||
            !can_fill(holes, view, keyspace, told))
            continue;
        hopeful |= 1U << place;
        storing |= (uint32_t)(told->is_aware && told->has_stored) << place;
    }
    bool is_of_directory =
        (holes->of[view->partition].open[HOLE_OF_DIRECTORY] >> keyspace & 1) != 0;
    bool must_be_known = view->keyspaces[keyspace].has_votes && is_of_directory;
    bool has_diverged = (holes->of[view->partition].open[HOLE_DIVERGED] >> keyspace & 1) != 0;
    if (has_diverged || !meets_quorums(view, keyspace, must_be_known ? hopeful : hopeful | intact))
        return NEEDS_OPERATOR;
    if (!meets_quorums(view, keyspace, intact))
        return NEEDS_SESSIONS;
    if (is_of_directory && !view->has_second_opinion)
        return NEEDS_OPINION;
    struct bytes unclaimed = buffer_bytes(&directories_own(&holes->directories)->unclaimed);
    bool must_claim =
        view->keyspaces[keyspace].is_linearizable && bitmap_has(unclaimed, view->partition);
    return must_be_known && (must_claim || !meets_quorums(view, keyspace, storing)) ? NEEDS_CLAIM
                                                                                    : IS_FILLED;
}

static void close_in(struct hole *hole, uint32_t keyspaces) {
    for (uint32_t kind = 0; kind < HOLE_KINDS; kind++)
        hole->open[kind] &= ~keyspaces;
}

/* A quarantined key that has no other replica is left to only_copy.h. */
static void follow_placement(struct holes *holes, const struct partition_view *view) {
    struct hole next = holes->of[view->partition];
    next.dormant = 0;
    for (uint32_t i = 0; i < holes->keyspace_count; i++) {
        next.dormant |= (uint32_t)!view->keyspaces[i].is_replica << i;
        if (view->keyspaces[i].is_only_copy)
            next.open[HOLE_IN_QUARANTINE] &= ~(1U << i);
    }
    next.dormant &= ~next.open[HOLE_DIVERGED];
    if (view->has_newest_map)
        close_in(&next, next.dormant);
    update(holes, view->partition, next);
}

static void forget_missed(struct holes *holes) {
    holes_replicas_changed(holes);
    for (uint32_t i = 0; i < holes->directories.notes.count; i++)
        holes->directories.notes.items[i].is_missed = false;
}

/* A next replica votes before it is filled, so it claims at once. */
bool holes_review(struct holes *holes, const struct partition_view *view) {
    follow_placement(holes, view);
    struct hole next = holes->of[view->partition];
    uint32_t open = holes_in(holes, view->partition), reported = next.reported;
    bool wants_sessions = false, claims = false;
    next.hopeless = 0;
    for (uint32_t i = 0; i < holes->keyspace_count; i++) {
        const struct keyspace_replicas *keyspace = &view->keyspaces[i];
        if (!keyspace->is_replica && (open >> i & 1) == 0)
            continue;
        enum progress progress = (open >> i & 1) == 0 ? IS_FILLED : progress_of(holes, view, i);
        next.hopeless |= (uint32_t)(progress == NEEDS_OPERATOR) << i;
        claims |= keyspace->is_linearizable && (keyspace->is_next || (open >> i & 1) == 0);
        if (!view->is_compared)
            continue;
        next.reported = next.hopeless & (reported | ~view->withheld);
        wants_sessions |= progress == NEEDS_SESSIONS;
        claims |= keyspace->is_linearizable && progress >= NEEDS_CLAIM;
        close_in(&next, (uint32_t)(progress == IS_FILLED) << i);
    }
    update(holes, view->partition, next);
    if ((claims || hole_keyspaces(&next) == 0) &&
        bitmap_put(&directories_own(&holes->directories)->unclaimed, view->partition, false))
        renew_note(holes);
    if (holes->open == 0)
        forget_missed(holes);
    return wants_sessions;
}

void holes_resume_report(struct holes *holes, uint16_t partition, uint32_t keyspaces) {
    struct hole next = holes->of[partition];
    next.hopeless = next.reported |= keyspaces;
    update(holes, partition, next);
}

void holes_accept(struct holes *holes, uint16_t partition, uint32_t keyspaces) {
    struct hole next = holes->of[partition];
    close_in(&next, next.reported & keyspaces);
    update(holes, partition, next);
}
