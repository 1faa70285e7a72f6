/* A start on a disk that is full. The new manifest finds no space, so the store serves what there
 * is: reads are answered, writes refused. Meanwhile it makes room, without writing anything new:
 *
 *   - It writes the present manifest once more in its place, the same bytes, and syncs it and its
 *     name. An earlier life may have failed in that; then the disk may hold an older state of the
 *     manifest, which needs files that this one does not.
 *   - It removes what the manifest does not need: obsolete logs, segments without a record, tables
 *     left over, older manifests.
 *
 * Then the new manifest is tried again, and with it the store's life begins. */
#include "engine/base/memory.h"
#include "engine/store/recovery/recovery_state.h"

/* True when no state of the directory needs the file that recovery has found to hold, as durable as
 * it will be then. */
static bool is_superfluous(const struct store *store, size_t index) {
    const struct recovery *recovery = store->recovery;
    struct file_id file = recovery->files[index].file;
    switch (file.kind) {
    case FILE_LOG:
        if (recovery->empty[index])
            return true;
        /* A number that the manifest does not know could be given again, and what is left on the
         * disk would count. */
        return !recovery_segment_counts(store, file) && file.number < store->live->facts.next_file;
    case FILE_TABLE:
        return version_table(store->live->version, file.number) == NULL;
    case FILE_MANIFEST:
        return file.number != recovery->manifest.number;
    case FILE_QUARANTINED:
    case FILE_VOUCHER:
        return false;
    }
    return false;
}

void recovery_note_superfluous(struct store *store) {
    struct recovery *recovery = store->recovery;
    /* When something is lost, people may look for it in files that the store does not need. */
    recovery->makes_room = recovery->manifest.number != 0 && store->live->quarantine.found == 0;
    for (size_t i = 0; i < recovery->file_count; i++)
        recovery->superfluous[i] = recovery->makes_room && is_superfluous(store, i);
}

static disk_completion on_read, on_written, on_synced, on_named, on_removed;

/* A disk that refuses even the same bytes in the same place is still read from. */
static void end(struct store *store) {
    live_enter(store, STORE_PHASE_SERVING);
    buffer_deinit(&store->recovery->rewriting);
    store->recovery->phase = RECOVERY_STARTING;
}

/* The next time that the manifest finds no space, all this begins anew. */
static bool has_failed(struct store *store, const struct disk_done *done) {
    if (done->status != DISK_OK)
        end(store);
    return done->status != DISK_OK;
}

static void read_piece(struct store *store, struct effects *effects) {
    struct recovery *recovery = store->recovery;
    uint64_t left = recovery->manifest_end - recovery->rewriting.size;
    effects_read(effects, recovery_draw(store, on_read), recovery->manifest,
                 recovery->rewriting.size,
                 left < RECOVERY_REWRITE_BYTES ? left : RECOVERY_REWRITE_BYTES);
}

void recovery_make_room(struct store *store, struct effects *effects) {
    struct recovery *recovery = store->recovery;
    if (!recovery->makes_room || recovery->phase == RECOVERY_ROOM)
        return;
    if (recovery->room_is_made)
        return;
    recovery->phase = RECOVERY_ROOM;
    buffer_clear(&recovery->rewriting);
    read_piece(store, effects);
}

static void on_read(struct store *store, struct disk_wait *wait, const struct disk_done *done,
                    struct effects *effects) {
    (void)wait;
    struct recovery *recovery = store->recovery;
    if (has_failed(store, done))
        return;
    buffer_append(&recovery->rewriting, done->bytes);
    if (done->bytes.size == 0)
        end(store);
    else if (recovery->rewriting.size < recovery->manifest_end)
        read_piece(store, effects);
    else
        effects_write(effects, recovery_draw(store, on_written), recovery->manifest, 0,
                      buffer_bytes(&recovery->rewriting));
}

static void on_written(struct store *store, struct disk_wait *wait, const struct disk_done *done,
                       struct effects *effects) {
    (void)wait;
    if (!has_failed(store, done))
        effects_sync(effects, recovery_draw(store, on_synced), store->recovery->manifest);
}

static void on_synced(struct store *store, struct disk_wait *wait, const struct disk_done *done,
                      struct effects *effects) {
    (void)wait;
    if (!has_failed(store, done))
        effects_sync_directory(effects, recovery_draw(store, on_named));
}

static void remove_next(struct store *store, struct effects *effects) {
    struct recovery *recovery = store->recovery;
    while (recovery->current < recovery->file_count && !recovery->superfluous[recovery->current])
        recovery->current++;
    if (recovery->current < recovery->file_count) {
        effects_remove(effects, recovery_draw(store, on_removed),
                       recovery->files[recovery->current++].file);
        return;
    }
    recovery->room_is_made = true;
    end(store);
    trouble_hurry(&store->live->troubles, TROUBLE_MANIFEST);
}

static void on_named(struct store *store, struct disk_wait *wait, const struct disk_done *done,
                     struct effects *effects) {
    (void)wait;
    if (has_failed(store, done))
        return;
    /* No earlier: the manifest's last flush may hold writes that no synced log has. */
    live_enter(store, STORE_PHASE_SERVING);
    store->recovery->current = 0;
    remove_next(store, effects);
}

/* What cannot be removed now is removed when the store has started. */
static void on_removed(struct store *store, struct disk_wait *wait, const struct disk_done *done,
                       struct effects *effects) {
    (void)wait, (void)done;
    remove_next(store, effects);
}
