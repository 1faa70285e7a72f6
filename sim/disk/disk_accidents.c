/* What a disk does by itself, without telling the program: slow spells, bits that flip, writes that
 * go astray.
 *
 * Spells and flips come at times of their own; they are caught up with when the disk is next asked
 * for something. */
#include "engine/base/min_max.h"
#include "sim/base/random_stream.h"
#include "sim/disk/simulated_disk_internal.h"

enum { CATCH_UP_MAX = 10000, FLIP_TRIES_MAX = 64, GARBLED_BYTES_MAX = 512 };

static void tell(struct simulated_disk *disk, const struct disk_accident *accident) {
    bool is_in_table =
        accident->file.kind == FILE_TABLE &&
        (accident->kind != ACCIDENT_MISDIRECTED || accident->other.kind == FILE_TABLE);
    /* Whoever cuts a log knows whether that can go unnoticed. */
    if (accident->kind != ACCIDENT_SLOW && accident->kind != ACCIDENT_CUT)
        ++*(is_in_table ? &disk->accidents.in_tables : &disk->accidents.elsewhere);
    if (accident->kind != ACCIDENT_SLOW)
        *LIST_ADD(&disk->spoilt) = *accident;
    const struct world_observer *observer = disk->timeline->observer;
    if (observer != NULL && observer->accident != NULL)
        observer->accident(observer->context, disk->timeline->now, disk->host, accident);
}

/* A checkpoint links the same file under the same number. */
static bool names(struct file_id asked, struct file_id file) {
    return asked.kind == file.kind && (asked.number == 0 || asked.number == file.number);
}

bool simulated_disk_has_spoilt(const struct simulated_disk *disk, struct file_id file,
                               uint64_t from, uint64_t until) {
    for (uint32_t i = 0; i < disk->spoilt.count; i++) {
        const struct disk_accident *at = &disk->spoilt.items[i];
        if ((names(file, at->file) && from < at->offset + at->size && at->offset < until) ||
            (at->kind == ACCIDENT_MISDIRECTED && names(file, at->other) &&
             from < at->other_offset + at->size && at->other_offset < until))
            return true;
    }
    return false;
}

void disk_note_read(struct simulated_disk *disk, const struct disk_operation *operation,
                    enum disk_status status) {
    disk->accidents.met += status == DISK_ERROR ||
                           simulated_disk_has_spoilt(disk, operation->entry->id, operation->offset,
                                                     operation->offset + operation->size);
}

static struct instant later_by(struct instant at, const struct distribution *distribution,
                               struct prng *prng) {
    uint64_t delay = distribution_sample(distribution, prng);
    uint64_t least = TIMELINE_DELAY_MIN.nanoseconds, limit = (uint64_t)1 << 60;
    delay = delay < least ? least : delay;
    return instant_after(at, (struct duration){delay < limit ? delay : limit});
}

static void pass_spells(struct simulated_disk *disk, struct instant at) {
    const struct disk_settings *settings = &disk->settings;
    if (settings->slow_factor < 2) {
        disk->slow_from = disk->slow_until = (struct instant){0};
        return;
    }
    if (disk->slow_until.nanoseconds == 0)
        disk->slow_until = at;
    for (unsigned i = 0; i < CATCH_UP_MAX && !instant_before(at, disk->slow_until); i++) {
        disk->slow_from = later_by(disk->slow_until, &settings->slow_every, &disk->slow_stream);
        disk->slow_until = later_by(disk->slow_from, &settings->slow_lasting, &disk->slow_stream);
        disk->slow_is_told = false;
    }
    if (disk->slow_is_told || instant_before(at, disk->slow_from))
        return;
    disk->slow_is_told = true;
    tell(disk, &(struct disk_accident){.kind = ACCIDENT_SLOW});
}

static void pass_rot(struct simulated_disk *disk, struct instant at) {
    const struct distribution *every = &disk->settings.rot_every;
    if (distribution_is_zero(every)) {
        disk->rots_at = (struct instant){0};
        return;
    }
    if (disk->rots_at.nanoseconds == 0)
        disk->rots_at = later_by(at, every, &disk->rest_stream);
    for (unsigned i = 0; i < CATCH_UP_MAX && !instant_before(at, disk->rots_at); i++) {
        simulated_disk_rot(disk, UINT32_MAX, 1);
        disk->rots_at = later_by(disk->rots_at, every, &disk->rest_stream);
    }
}

void disk_pass_time(struct simulated_disk *disk, struct instant at) {
    pass_spells(disk, at);
    pass_rot(disk, at);
}

static bool is_of_kinds(const struct directory_entry *entry, uint32_t kinds) {
    return entry->current != NULL && (kinds >> entry->id.kind & 1) != 0;
}

/* Flips a bit of one file; false when there is a hole. */
bool disk_flip_bit(struct simulated_disk *disk, struct directory_entry *entry, uint64_t bit) {
    if (!simulated_file_flip_bit(entry->current, &disk->memory, bit))
        return false;
    tell(disk, &(struct disk_accident){
                   .kind = ACCIDENT_ROT, .file = entry->id, .offset = bit / 8, .size = 1});
    return true;
}

/* How much the disk has of these kinds. */
static uint64_t durable_bytes(const struct simulated_disk *disk, uint32_t kinds) {
    uint64_t bytes = 0;
    for (const struct directory_entry *entry = disk->directory.first; entry != NULL;
         entry = entry->next)
        bytes += is_of_kinds(entry, kinds) ? entry->current->durable.length : 0;
    return bytes;
}

void simulated_disk_wear(struct simulated_disk *disk, uint32_t kinds) {
    uint64_t bytes = durable_bytes(disk, kinds), sector = disk_sector_bytes(disk);
    uint64_t at = bytes == 0 ? 0 : prng_below_u64(&disk->rest_stream, bytes);
    for (struct directory_entry *entry = disk->directory.first; entry != NULL && bytes > 0;
         entry = entry->next) {
        uint64_t length = is_of_kinds(entry, kinds) ? entry->current->durable.length : 0;
        if (at >= length) {
            at -= length;
            continue;
        }
        /* A file has one bad range. It grows, because moving it would heal the first sector. */
        if (entry->current->bad_bytes == 0)
            entry->current->bad_at = at / sector * sector;
        entry->current->bad_bytes += sector;
        tell(disk, &(struct disk_accident){.kind = ACCIDENT_WORN,
                                           .file = entry->id,
                                           .offset = entry->current->bad_at,
                                           .size = entry->current->bad_bytes});
        return;
    }
}

static struct directory_entry *find_newest_log(const struct simulated_disk *disk) {
    struct directory_entry *newest = NULL;
    for (struct directory_entry *entry = disk->directory.first; entry != NULL;
         entry = entry->next) {
        if (is_of_kinds(entry, 1U << FILE_LOG) && entry->current->written_as == entry->id.number &&
            (newest == NULL || entry->id.number > newest->id.number))
            newest = entry;
    }
    return newest;
}

bool simulated_disk_spoil_log(struct simulated_disk *disk, enum log_harm harm) {
    struct directory_entry *log = find_newest_log(disk);
    struct simulated_file *file = log == NULL ? NULL : log->current;
    uint64_t end = file == NULL ? 0 : min_u64(file->written_to, file->cached.length);
    if (end == 0)
        return false;
    uint64_t most = harm == LOG_IS_GARBLED ? min_u64(end, GARBLED_BYTES_MAX) : end;
    uint64_t size = harm == LOG_IS_REMOVED ? end : 1 + prng_below_u64(&disk->rest_stream, most);
    tell(disk, &(struct disk_accident){
                   .kind = ACCIDENT_CUT, .file = log->id, .offset = end - size, .size = size});
    simulated_file_sync(file, &disk->memory, file->sequence, file->cached.length);
    if (harm == LOG_IS_REMOVED) {
        (void)disk_do_remove(disk, &(struct disk_operation){.entry = log});
        disk_directory_sync_all(&disk->directory);
    } else if (harm == LOG_IS_SHORTENED) {
        disk->used_bytes -= file->cached.length - (end - size);
        file_image_set_length(&file->cached, disk->memory.chunks, end - size);
        file_image_set_length(&file->durable, disk->memory.chunks, end - size);
    } else {
        uint8_t junk[GARBLED_BYTES_MAX];
        memset(junk, 0x55, sizeof junk);
        simulated_file_overwrite(file, &disk->memory, end - size, bytes_of(junk, (size_t)size));
    }
    return true;
}

/* Flips the bit of this number when all files of these kinds lie one after another. */
static bool flip(struct simulated_disk *disk, uint32_t kinds, uint64_t bit) {
    for (struct directory_entry *entry = disk->directory.first; entry != NULL;
         entry = entry->next) {
        if (!is_of_kinds(entry, kinds))
            continue;
        uint64_t bits = entry->current->durable.length * 8;
        if (bit < bits)
            return disk_flip_bit(disk, entry, bit);
        bit -= bits;
    }
    return true;
}

void simulated_disk_rot(struct simulated_disk *disk, uint32_t kinds, uint32_t bits) {
    uint64_t bytes = durable_bytes(disk, kinds);
    for (uint32_t i = 0; i < bits && bytes > 0; i++) {
        bool flipped = false;
        for (unsigned tries = 0; !flipped && tries < FLIP_TRIES_MAX; tries++)
            flipped = flip(disk, kinds, prng_below_u64(&disk->rest_stream, bytes * 8));
    }
}

/* Any file with something on the disk; null when there is none. */
static struct directory_entry *draw_target(struct simulated_disk *disk, struct prng *prng) {
    uint64_t count = 0;
    for (const struct directory_entry *entry = disk->directory.first; entry != NULL;
         entry = entry->next)
        count += entry->current != NULL && entry->current->durable.length > 0;
    uint64_t drawn = count == 0 ? 0 : prng_below_u64(prng, count);
    for (struct directory_entry *entry = disk->directory.first; entry != NULL;
         entry = entry->next) {
        bool counts = entry->current != NULL && entry->current->durable.length > 0;
        if (counts && drawn-- == 0)
            return entry;
    }
    return NULL;
}

/* As far from the beginning of a sector as it should have been: disks mistake addresses of
 * sectors. */
static bool misdirect(struct simulated_disk *disk, const struct disk_operation *operation) {
    struct prng *prng = moment_stream_at(&disk->misdirected_write_stream, disk->timeline->now);
    const struct directory_entry *target = draw_target(disk, prng);
    if (target == NULL)
        return false;
    uint64_t sector = disk_sector_bytes(disk);
    uint64_t sectors = (target->current->durable.length + sector - 1) / sector;
    uint64_t at = prng_below_u64(prng, sectors) * sector + operation->offset % sector;
    if (target == operation->entry && at == operation->offset)
        return false;
    tell(disk, &(struct disk_accident){.kind = ACCIDENT_MISDIRECTED,
                                       .file = operation->entry->id,
                                       .offset = operation->offset,
                                       .other = target->id,
                                       .other_offset = at,
                                       .size = operation->size});
    simulated_file_overwrite(target->current, &disk->memory, at,
                             bytes_of(operation->chunk->data, (size_t)operation->size));
    return true;
}

void disk_write_goes_astray(struct simulated_disk *disk, const struct disk_operation *operation) {
    const struct disk_settings *settings = &disk->settings;
    bool lost = moment_stream_strikes(&disk->lost_write_stream, disk->timeline->now,
                                      settings->lost_write_per_million);
    bool misdirected = moment_stream_strikes(&disk->misdirected_write_stream, disk->timeline->now,
                                             settings->misdirected_write_per_million);
    if ((!lost && !misdirected) || operation->size == 0)
        return;
    struct prng *prng =
        lost ? moment_stream_at(&disk->lost_write_stream, disk->timeline->now)
             : moment_stream_at(&disk->misdirected_write_stream, disk->timeline->now);
    simulated_file_lose_newest(operation->entry->current, prng_chance(prng, 1, 2));
    /* A write that finds no other place to land in is only lost. */
    if (!misdirected || !misdirect(disk, operation))
        tell(disk, &(struct disk_accident){.kind = ACCIDENT_LOST,
                                           .file = operation->entry->id,
                                           .offset = operation->offset,
                                           .size = operation->size});
}
