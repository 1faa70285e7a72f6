/* Holes and directories as bytes: the statement and the record
 * of docs/formats/node_state.md. Both name keyspaces by their scopes, so that the reader may have
 * other keyspaces than the writer. */
#include "engine/node/replica/loss/holes.h"

enum { IS_DURABLE = 1, IS_DAMAGED = 2 };                        /* of a statement */
enum { WAS_CONFIRMED = 1, IS_RESTORED = 2, HAS_DIVERGED = 16 }; /* of the record; 8 is taken */
enum { MAY_DIVERGE = 32 };                                      /* of the record too */
enum { DOUBTS_MAP = 4 };                                        /* of both */

void holes_list(const struct holes *holes, uint32_t keyspaces, struct own_damage damage,
                struct buffer *leaves) {
    for (uint32_t i = 0; holes->count > 0 && i < holes->partition_count; i++) {
        const struct hole *hole = &holes->of[i];
        uint32_t open = holes_in(holes, (uint16_t)i) & keyspaces;
        if ((open & hole_whole_keyspaces(hole)) != 0)
            leaf_ranges_add(leaves, leaf_range_of_partition(i));
        else if (open != 0)
            leaf_ranges_add_within(leaves, damage.quarantined, leaf_range_of_partition(i));
    }
    leaf_ranges_add_within(leaves, damage.unreadable, (struct leaf_range){0, LEAF_POSITION_MAX});
}

/* --- statements ------------------------------------------------------------------------------- */

static bool is_damaged(const struct holes *holes, struct own_damage damage) {
    bool is = damage.unreadable.size > 0;
    for (uint32_t i = 0; !is && holes->count > 0 && i < holes->partition_count; i++) {
        /* A migrated directory has whole holes, in unclaimed partitions, for a lost disk. */
        struct bytes unclaimed = buffer_bytes(&directories_own(&holes->directories)->unclaimed);
        is = holes->of[i].open[HOLE_IN_QUARANTINE] != 0 ||
             (holes->of[i].open[HOLE_WHOLE] != 0 && !bitmap_has(unclaimed, i));
    }
    return is;
}

void statement_encode(const struct holes *holes, struct own_damage damage, uint64_t member,
                      bool is_durable, struct buffer *to) {
    struct buffer keyspaces = {0}, leaves = {0};
    for (uint32_t i = 0; holes->count + damage.unreadable.size > 0 && i < holes->keyspace_count;
         i++) {
        buffer_clear(&leaves);
        holes_list(holes, 1U << i, damage, &leaves);
        key_scope_put(&keyspaces, holes->keyspaces[i]);
        buffer_put_bytes(&keyspaces, buffer_bytes(&leaves));
    }
    buffer_put_u64(to, holes->directories.own);
    buffer_put_u8(to, (is_durable ? IS_DURABLE : 0) | (is_damaged(holes, damage) ? IS_DAMAGED : 0) |
                          (holes->doubts_map ? DOUBTS_MAP : 0));
    buffer_put_bytes(to, buffer_bytes(&keyspaces));
    directories_encode(&holes->directories, member, to);
    if (member != 0)
        directories_encode(&holes->directories, holes->directories.self, to);
    buffer_deinit(&keyspaces);
    buffer_deinit(&leaves);
}

bool statement_decode(struct bytes from, struct statement *told) {
    struct reader reader = reader_of(from);
    struct directory_note note;
    told->directory = reader_u64(&reader);
    uint8_t flags = reader_u8(&reader);
    told->is_durable = (flags & IS_DURABLE) != 0;
    told->is_damaged = (flags & IS_DAMAGED) != 0;
    told->doubts_map = (flags & DOUBTS_MAP) != 0;
    told->keyspaces = reader_bytes(&reader);
    if (reader.failed)
        return false;
    told->notes = reader_take(&reader, reader.left);
    for (reader = reader_of(told->notes); directories_next(&reader, &note);)
        continue;
    return !reader.failed && told->directory != 0;
}

static bool has_note(const struct statement *told, const struct directory *directory) {
    struct directory_note note;
    return directories_look_up(told->notes, directory, &note) &&
           note.generation == directory->generation &&
           bytes_equal(note.unclaimed, buffer_bytes(&directory->unclaimed));
}

void statement_weigh(struct statement *told, const struct directories *known) {
    uint32_t count;
    const struct directory *notes = directories_of(known, told->member, &count);
    told->is_aware = true;
    for (uint32_t i = 0; (told->directory != 0 || count > 1) && i < count; i++)
        told->is_aware &= notes[i].id == told->directory || has_note(told, &notes[i]);
    told->has_stored = told->is_durable && has_note(told, directories_own(known));
}

struct bytes statement_leaves(const struct statement *told, struct key_scope keyspace) {
    for (struct reader reader = reader_of(told->keyspaces); reader.left > 0 && !reader.failed;) {
        struct key_scope scope = key_scope_take(&reader);
        struct bytes leaves = reader_bytes(&reader);
        if (key_scope_covers(scope, keyspace))
            return leaves;
    }
    return told->directory == 0 ? told->leaves : (struct bytes){0};
}

/* --- the record ------------------------------------------------------------------------------- */

/* Each keyspace has a bitmap for each kind of hole. Reports take the place of quarantines. The last
 * kind needs cluster version 14, so only a record with HAS_DIVERGED has it. With MAY_DIVERGE, a
 * bitmap for each service of `astray` follows. */
enum { OF_REPORTS = HOLE_IN_QUARANTINE };

static uint32_t stored_keyspaces(const struct hole *hole, uint32_t kind) {
    if (kind >= HOLE_KINDS)
        return hole->astray[kind - HOLE_KINDS];
    return kind == OF_REPORTS ? hole->reported : hole->open[kind];
}

static uint32_t kinds_with(uint8_t flags) {
    if ((flags & MAY_DIVERGE) != 0)
        return (uint32_t)HOLE_KINDS + SERVICES;
    return (flags & HAS_DIVERGED) != 0 ? HOLE_KINDS : HOLE_DIVERGED;
}

void holes_encode(const struct holes *holes, struct buffer *to) {
    uint32_t count = holes->open == 0 && !holes->may_diverge ? 0 : holes->keyspace_count;
    struct buffer partitions = {0};
    uint8_t flags = (holes->was_confirmed ? WAS_CONFIRMED : 0) |
                    (holes->is_restored ? IS_RESTORED : 0) | (holes->doubts_map ? DOUBTS_MAP : 0) |
                    (holes->may_diverge ? MAY_DIVERGE : 0);
    for (uint32_t i = 0; count > 0 && i < holes->partition_count; i++)
        flags |= holes->of[i].open[HOLE_DIVERGED] != 0 ? HAS_DIVERGED : 0;
    buffer_put_u64(to, holes->directories.own);
    buffer_put_u8(to, flags);
    if (holes->may_diverge)
        buffer_put_u64(to, holes->old_after);
    buffer_put_u8(to, (uint8_t)count);
    for (uint32_t keyspace = 0; keyspace < count; keyspace++) {
        key_scope_put(to, holes->keyspaces[keyspace]);
        for (uint32_t kind = 0; kind < kinds_with(flags); kind++) {
            for (uint32_t i = 0; i < holes->partition_count; i++)
                (void)bitmap_put(&partitions, i,
                                 (stored_keyspaces(&holes->of[i], kind) >> keyspace & 1) != 0);
            buffer_put_bytes(to, buffer_bytes(&partitions));
        }
    }
    directories_encode(&holes->directories, 0, to);
    buffer_deinit(&partitions);
}

static void restore(struct holes *holes, uint16_t partition, uint32_t kind, uint32_t keyspaces) {
    if (kind >= HOLE_KINDS) {
        holes->of[partition].astray[kind - HOLE_KINDS] |= keyspaces;
        return;
    }
    if (kind != OF_REPORTS)
        holes_open(holes, partition, kind, keyspaces);
    if (kind >= OF_REPORTS)
        holes_resume_report(holes, partition, keyspaces);
}

static void decode_keyspaces(struct holes *holes, uint8_t flags, struct reader *from) {
    struct key_scope present[HOLES_KEYSPACES_MAX];
    uint32_t present_count = holes->keyspace_count, count = reader_u8(from);
    from->failed |= count > HOLES_KEYSPACES_MAX;
    if (count == 0 || from->failed)
        return;
    memcpy(present, holes->keyspaces, sizeof present);
    holes->keyspace_count = count;
    for (uint32_t keyspace = 0; keyspace < count; keyspace++) {
        holes->keyspaces[keyspace] = key_scope_take(from);
        for (uint32_t kind = 0; kind < kinds_with(flags); kind++) {
            struct bytes partitions = reader_bytes(from);
            for (uint32_t i = 0; i < holes->partition_count; i++) {
                if (bitmap_has(partitions, i))
                    restore(holes, (uint16_t)i, kind, 1U << keyspace);
            }
        }
    }
    holes_take_keyspaces(holes, present, present_count);
}

void holes_decode(struct holes *holes, uint64_t self, struct reader *from) {
    struct directories *known = &holes->directories;
    struct directory_note note;
    CHECK(known->notes.count == 0 && holes->open == 0 && holes->intact == NULL);
    directories_take_own(known, self, reader_u64(from));
    uint8_t flags = reader_u8(from);
    holes->was_confirmed = (flags & WAS_CONFIRMED) != 0;
    holes->is_restored = (flags & IS_RESTORED) != 0;
    holes->doubts_map |= (flags & DOUBTS_MAP) != 0;
    holes->may_diverge = (flags & MAY_DIVERGE) != 0;
    holes->old_after = holes->may_diverge ? reader_u64(from) : 0;
    decode_keyspaces(holes, flags, from);
    while (directories_next(from, &note)) {
        if (!directories_merge(known, &note))
            continue;
        struct directory *kept = directories_find(known, note.member, note.id);
        buffer_append(&kept->compared, note.compared);
        kept->is_missed = note.is_missed && note.member == self && note.id != known->own;
    }
    holes->is_unsaved = false;
}
