#include "server/tools/backup/backup_gaps.h"

#include "engine/base/text.h"
#include "engine/data/entry_key.h"
#include "engine/data/node_record.h"
#include "engine/placement/key_places.h"
#include "server/tools/backup/transfer.h"

#include <inttypes.h>

enum { PARTITIONS_NAMED_MAX = 10 };

void backup_gaps_add(struct backup_gaps *gaps, uint32_t checkpoint,
                     const struct store_damage *damage, bool is_later) {
    struct backup_gap *gap = LIST_ADD(gaps);
    *gap =
        (struct backup_gap){.checkpoint = checkpoint, .file = damage->file, .is_later = is_later};
    buffer_append(&gap->from, damage->from);
    if (damage->after)
        buffer_put_u8(&gap->from, 0);
    buffer_append(&gap->to, damage->to);
}

void backup_gaps_deinit(struct backup_gaps *gaps) {
    for (uint32_t i = 0; i < gaps->count; i++) {
        buffer_deinit(&gaps->items[i].from);
        buffer_deinit(&gaps->items[i].to);
    }
    LIST_DEINIT(gaps);
}

static bool has_key(const struct backup_gap *gap, struct bytes key) {
    return bytes_compare(buffer_bytes(&gap->from), key) <= 0 &&
           (gap->to.size == 0 || bytes_compare(key, buffer_bytes(&gap->to)) <= 0);
}

bool backup_gaps_cover(const struct backup_gaps *gaps, uint32_t checkpoint, struct bytes key) {
    for (uint32_t i = 0; i < gaps->count; i++) {
        if (gaps->items[i].checkpoint == checkpoint && has_key(&gaps->items[i], key))
            return true;
    }
    return false;
}

bool backup_gaps_name_file(const struct backup_gaps *gaps, uint32_t checkpoint,
                           struct file_id file) {
    for (uint32_t i = 0; i < gaps->count; i++) {
        if (gaps->items[i].checkpoint == checkpoint && file_equal(gaps->items[i].file, file))
            return true;
    }
    return false;
}

/* --- what no replica has ---------------------------------------------------------------------- */

/* The checkpoints of a partition's owners, in their order. */
struct replicas {
    uint32_t checkpoints[MAP_OWNERS_MAX];
    uint32_t count;
    unsigned absent;        /* a bit for each replica that has no checkpoint */
    unsigned out_of_sync;   /* and for each whose checkpoint may lack any key */
    uint32_t absent_others; /* members that may have been fallbacks */
};

static bool is_out_of_sync(const struct backup_checkpoint *checkpoint, uint32_t partition) {
    for (uint32_t i = 0; checkpoint != NULL && i < checkpoint->out_of_sync.count; i++) {
        if (checkpoint->out_of_sync.items[i] == partition)
            return true;
    }
    return false;
}

static struct replicas replicas_of(const struct backup_index *index, uint32_t partition) {
    const struct map_contents *map = cluster_map_contents(index->map);
    const struct map_owners *owners = &map->partitions[partition].owners;
    struct replicas replicas = {.count = owners->count};
    for (uint32_t i = 0; i < owners->count; i++) {
        const struct backup_checkpoint *checkpoint =
            backup_index_member(index, map->members[owners->members[i]].name);
        replicas.checkpoints[i] =
            checkpoint == NULL ? UINT32_MAX : (uint32_t)(checkpoint - index->checkpoints.items);
        replicas.absent |= (unsigned)(checkpoint == NULL) << i;
        replicas.out_of_sync |= (unsigned)is_out_of_sync(checkpoint, partition) << i;
    }
    uint32_t absent = (uint32_t)__builtin_popcount(replicas.absent);
    replicas.absent_others = index->absent.count > absent ? index->absent.count - absent : 0;
    return replicas;
}

/* The first keyspace that would lack a key at this place of the store; null when none would. */
static const struct keyspace_config *lacking_at(const struct backup_gaps *gaps,
                                                const struct map_contents *map,
                                                const struct replicas *replicas, struct bytes key) {
    unsigned damaged = 0, later = 0; /* a bit for each replica */
    for (uint32_t i = 0; i < gaps->count; i++) {
        for (uint32_t r = 0; r < replicas->count; r++) {
            if (gaps->items[i].checkpoint != replicas->checkpoints[r] ||
                !has_key(&gaps->items[i], key))
                continue;
            damaged |= 1u << r;
            later |= (unsigned)gaps->items[i].is_later << r;
        }
    }
    for (uint32_t i = 0; i < map->keyspace_count; i++) {
        const struct keyspace_config *keyspace = &map->keyspaces[i];
        unsigned own = key_places(keyspace) & key_places_first(replicas->count);
        unsigned gone = (damaged | replicas->absent | replicas->out_of_sync) & own;
        uint32_t hints =
            (uint32_t)__builtin_popcount(replicas->absent & ~own) + replicas->absent_others;
        uint32_t copies = (uint32_t)__builtin_popcount(gone) + (keyspace->sloppy ? hints : 0);
        if (((damaged & own) != 0 && gone == own) || ((later & own) != 0 && copies >= keyspace->w))
            return keyspace;
    }
    return NULL;
}

/* An overlap of gaps begins where the partition does, or where one of them does. */
static const struct keyspace_config *
lacking_in(const struct backup_gaps *gaps, const struct backup_index *index, uint32_t partition) {
    const struct map_contents *map = cluster_map_contents(index->map);
    struct replicas replicas = replicas_of(index, partition);
    struct buffer prefix = {0};
    entry_key_partition_prefix((uint16_t)partition, &prefix);
    const struct keyspace_config *lacking = lacking_at(gaps, map, &replicas, buffer_bytes(&prefix));
    for (uint32_t i = 0; lacking == NULL && i < gaps->count; i++) {
        struct bytes from = buffer_bytes(&gaps->items[i].from);
        if (bytes_start_with(from, buffer_bytes(&prefix)))
            lacking = lacking_at(gaps, map, &replicas, from);
    }
    buffer_deinit(&prefix);
    return lacking;
}

static bool has_lost_map(const struct backup_gaps *gaps, uint32_t checkpoint) {
    struct buffer key = {0};
    bool has_lost = false;
    node_record_key(NODE_RECORD_MAP, &key);
    for (const struct backup_gap *gap = gaps->items; gap < gaps->items + gaps->count; gap++)
        has_lost |= gap->checkpoint == checkpoint && gap->is_quarantined &&
                    has_key(gap, buffer_bytes(&key));
    buffer_deinit(&key);
    return has_lost;
}

/* The members' maps have been compared, so one that is sound vouches for all. */
static bool may_lack_members(const struct backup_gaps *gaps, const struct backup_index *index) {
    for (uint32_t i = 0; i < index->checkpoints.count; i++) {
        if (!has_lost_map(gaps, i))
            return false;
    }
    return true;
}

uint32_t backup_gaps_report(const struct backup_gaps *gaps, const struct backup_index *index) {
    uint32_t partitions = cluster_map_contents(index->map)->partition_count, count = 0;
    if (gaps->count == 0)
        return 0;
    if (may_lack_members(gaps, index)) {
        (void)transfer_say(
            "no member of the backup has a sound cluster map: if others have joined, "
            "their keys are missing");
        return partitions;
    }
    for (uint32_t i = 0; i < partitions; i++) {
        const struct keyspace_config *keyspace = lacking_in(gaps, index, i);
        if (keyspace == NULL || ++count > PARTITIONS_NAMED_MAX)
            continue;
        struct buffer name = {0};
        text_append_quoted(&name, keyspace->name, MAP_TEXT_MAX);
        (void)transfer_say("partition %" PRIu32 " has too few sound copies of keyspace %.*s", i,
                           (int)name.size, (const char *)name.data);
        buffer_deinit(&name);
    }
    if (count > 0)
        (void)transfer_say("in %" PRIu32 " of %" PRIu32 " partitions, keys may be missing or older",
                           count, partitions);
    else
        (void)transfer_say(
            "%s", index->lost > 0 ? "other replicas have a sound copy of the keys that are not lost"
                                  : "other replicas have a sound copy of every key");
    return count;
}
