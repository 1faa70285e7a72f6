/* Incomplete ranges and directories as bytes: the statement and the record
 * of docs/formats/node_state.md. Both name keyspaces by their scopes, so that the reader may have
 * other keyspaces than the writer. */
#include "engine/node/replica/loss/incomplete.h"

enum { IS_DURABLE = 1, IS_DAMAGED = 2 };                        /* of a statement */
enum { WAS_CONFIRMED = 1, IS_RESTORED = 2, HAS_DIVERGED = 16 }; /* of the record; 8 is taken */
enum { MAY_DIVERGE = 32 };                                      /* of the record too */
enum { DOUBTS_MAP = 4 };                                        /* of both */

void incomplete_list(const struct incomplete_ranges *incomplete, uint32_t keyspaces,
                     struct own_damage damage, struct buffer *leaves) {
    for (uint32_t i = 0; incomplete->count > 0 && i < incomplete->partition_count; i++) {
        const struct incomplete_range *range = &incomplete->of[i];
        uint32_t open = incomplete_in(incomplete, (uint16_t)i) & keyspaces;
        if ((open & incomplete_whole_keyspaces(range)) != 0)
            leaf_ranges_add(leaves, leaf_range_of_partition(i));
        else if (open != 0)
            leaf_ranges_add_within(leaves, damage.quarantined, leaf_range_of_partition(i));
    }
    leaf_ranges_add_within(leaves, damage.unreadable, (struct leaf_range){0, LEAF_POSITION_MAX});
}

/* --- statements ------------------------------------------------------------------------------- */

static bool is_damaged(const struct incomplete_ranges *incomplete, struct own_damage damage) {
    bool is = damage.unreadable.size > 0;
    for (uint32_t i = 0; !is && incomplete->count > 0 && i < incomplete->partition_count; i++) {
        /* After a lost disk, a migrated directory is incomplete in its unlisted partitions. */
        struct bytes unlisted = buffer_bytes(&directories_own(&incomplete->directories)->unlisted);
        is = incomplete->of[i].open[INCOMPLETE_IN_QUARANTINE] != 0 ||
             (incomplete->of[i].open[INCOMPLETE_ANY_KEY] != 0 && !bitmap_has(unlisted, i));
    }
    return is;
}

void statement_encode(const struct incomplete_ranges *incomplete, struct own_damage damage,
                      uint64_t member, bool is_durable, struct buffer *to) {
    struct buffer keyspaces = {0}, leaves = {0};
    for (uint32_t i = 0;
         incomplete->count + damage.unreadable.size > 0 && i < incomplete->keyspace_count; i++) {
        buffer_clear(&leaves);
        incomplete_list(incomplete, 1U << i, damage, &leaves);
        key_scope_put(&keyspaces, incomplete->keyspaces[i]);
        buffer_put_bytes(&keyspaces, buffer_bytes(&leaves));
    }
    buffer_put_u64(to, incomplete->directories.own);
    buffer_put_u8(to, (is_durable ? IS_DURABLE : 0) |
                          (is_damaged(incomplete, damage) ? IS_DAMAGED : 0) |
                          (incomplete->doubts_map ? DOUBTS_MAP : 0));
    buffer_put_bytes(to, buffer_bytes(&keyspaces));
    directories_encode(&incomplete->directories, member, to);
    if (member != 0)
        directories_encode(&incomplete->directories, incomplete->directories.self, to);
    buffer_deinit(&keyspaces);
    buffer_deinit(&leaves);
}

bool statement_decode(struct bytes from, struct statement *told) {
    struct reader reader = reader_of(from);
    struct directory_record record;
    told->directory = reader_u64(&reader);
    uint8_t flags = reader_u8(&reader);
    told->is_durable = (flags & IS_DURABLE) != 0;
    told->is_damaged = (flags & IS_DAMAGED) != 0;
    told->doubts_map = (flags & DOUBTS_MAP) != 0;
    told->keyspaces = reader_bytes(&reader);
    if (reader.failed)
        return false;
    told->records = reader_take(&reader, reader.left);
    for (reader = reader_of(told->records); directories_next(&reader, &record);)
        continue;
    return !reader.failed && told->directory != 0;
}

static bool has_record(const struct statement *told, const struct directory *directory) {
    struct directory_record record;
    return directories_look_up(told->records, directory, &record) &&
           record.generation == directory->generation &&
           bytes_equal(record.unlisted, buffer_bytes(&directory->unlisted));
}

void statement_weigh(struct statement *told, const struct directories *known) {
    uint32_t count;
    const struct directory *records = directories_of(known, told->member, &count);
    told->is_aware = true;
    for (uint32_t i = 0; (told->directory != 0 || count > 1) && i < count; i++)
        told->is_aware &= records[i].id == told->directory || has_record(told, &records[i]);
    told->has_stored = told->is_durable && has_record(told, directories_own(known));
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

/* Each keyspace has a bitmap for each kind of incomplete range. Reports take the place of
 * quarantines. The last kind needs cluster version 14, so only a record with HAS_DIVERGED has it.
 * With MAY_DIVERGE, a bitmap for each service of `astray` follows. */
enum { OF_REPORTS = INCOMPLETE_IN_QUARANTINE };

static uint32_t stored_keyspaces(const struct incomplete_range *range, uint32_t kind) {
    if (kind >= INCOMPLETE_KINDS)
        return range->astray[kind - INCOMPLETE_KINDS];
    return kind == OF_REPORTS ? range->reported : range->open[kind];
}

static uint32_t kinds_with(uint8_t flags) {
    if ((flags & MAY_DIVERGE) != 0)
        return (uint32_t)INCOMPLETE_KINDS + SERVICES;
    return (flags & HAS_DIVERGED) != 0 ? INCOMPLETE_KINDS : INCOMPLETE_DIVERGED;
}

void incomplete_encode(const struct incomplete_ranges *incomplete, struct buffer *to) {
    uint32_t count =
        incomplete->open == 0 && !incomplete->may_diverge ? 0 : incomplete->keyspace_count;
    struct buffer partitions = {0};
    uint8_t flags = (incomplete->was_confirmed ? WAS_CONFIRMED : 0) |
                    (incomplete->is_restored ? IS_RESTORED : 0) |
                    (incomplete->doubts_map ? DOUBTS_MAP : 0) |
                    (incomplete->may_diverge ? MAY_DIVERGE : 0);
    for (uint32_t i = 0; count > 0 && i < incomplete->partition_count; i++)
        flags |= incomplete->of[i].open[INCOMPLETE_DIVERGED] != 0 ? HAS_DIVERGED : 0;
    buffer_put_u64(to, incomplete->directories.own);
    buffer_put_u8(to, flags);
    if (incomplete->may_diverge)
        buffer_put_u64(to, incomplete->old_after);
    buffer_put_u8(to, (uint8_t)count);
    for (uint32_t keyspace = 0; keyspace < count; keyspace++) {
        key_scope_put(to, incomplete->keyspaces[keyspace]);
        for (uint32_t kind = 0; kind < kinds_with(flags); kind++) {
            for (uint32_t i = 0; i < incomplete->partition_count; i++)
                (void)bitmap_put(&partitions, i,
                                 (stored_keyspaces(&incomplete->of[i], kind) >> keyspace & 1) != 0);
            buffer_put_bytes(to, buffer_bytes(&partitions));
        }
    }
    directories_encode(&incomplete->directories, 0, to);
    buffer_deinit(&partitions);
}

static void restore(struct incomplete_ranges *incomplete, uint16_t partition, uint32_t kind,
                    uint32_t keyspaces) {
    if (kind >= INCOMPLETE_KINDS) {
        incomplete->of[partition].astray[kind - INCOMPLETE_KINDS] |= keyspaces;
        return;
    }
    if (kind != OF_REPORTS)
        incomplete_open(incomplete, partition, kind, keyspaces);
    if (kind >= OF_REPORTS)
        incomplete_resume_report(incomplete, partition, keyspaces);
}

static void decode_keyspaces(struct incomplete_ranges *incomplete, uint8_t flags,
                             struct reader *from) {
    struct key_scope present[INCOMPLETE_KEYSPACES_MAX];
    uint32_t present_count = incomplete->keyspace_count, count = reader_u8(from);
    from->failed |= count > INCOMPLETE_KEYSPACES_MAX;
    if (count == 0 || from->failed)
        return;
    memcpy(present, incomplete->keyspaces, sizeof present);
    incomplete->keyspace_count = count;
    for (uint32_t keyspace = 0; keyspace < count; keyspace++) {
        incomplete->keyspaces[keyspace] = key_scope_take(from);
        for (uint32_t kind = 0; kind < kinds_with(flags); kind++) {
            struct bytes partitions = reader_bytes(from);
            for (uint32_t i = 0; i < incomplete->partition_count; i++) {
                if (bitmap_has(partitions, i))
                    restore(incomplete, (uint16_t)i, kind, 1U << keyspace);
            }
        }
    }
    incomplete_take_keyspaces(incomplete, present, present_count);
}

void incomplete_decode(struct incomplete_ranges *incomplete, uint64_t self, struct reader *from) {
    struct directories *known = &incomplete->directories;
    struct directory_record record;
    CHECK(known->records.count == 0 && incomplete->open == 0 && incomplete->intact == NULL);
    directories_take_own(known, self, reader_u64(from));
    uint8_t flags = reader_u8(from);
    incomplete->was_confirmed = (flags & WAS_CONFIRMED) != 0;
    incomplete->is_restored = (flags & IS_RESTORED) != 0;
    incomplete->doubts_map |= (flags & DOUBTS_MAP) != 0;
    incomplete->may_diverge = (flags & MAY_DIVERGE) != 0;
    incomplete->old_after = incomplete->may_diverge ? reader_u64(from) : 0;
    decode_keyspaces(incomplete, flags, from);
    while (directories_next(from, &record)) {
        if (!directories_merge(known, &record))
            continue;
        struct directory *kept = directories_find(known, record.member, record.id);
        buffer_append(&kept->compared, record.compared);
        kept->is_missed = record.is_missed && record.member == self && record.id != known->own;
    }
    incomplete->is_unsaved = false;
}
