/* What was replayed must be durable before any reader sees it. A later record vouches for most of
 * it; the rest was read out of the cache, where it may lie although it never reached the disk: a
 * sync that failed leaves pages there that count as clean, and the next sync has nothing to do.
 * Written once more, they are to be synced again. The bytes do not change, so a crash between does
 * no harm. They are kept in memory meanwhile: when this sync fails, too, the cache may have lost
 * what was read out of it. The name, too, may be only what the process that ended had asked for: it
 * must be durable before the manifest says that the segment is there. */
#include "engine/store/recovery/recovery_state.h"

#include "engine/base/mark.h"

void recovery_note_proof(struct recovery *recovery, uint64_t at, uint64_t sequence,
                         uint64_t synced) {
    if (synced < recovery->mark_sequence)
        return;
    recovery->proven_at = recovery->mark_at;
    recovery->mark_at = at;
    recovery->mark_sequence = sequence - 1;
}

/* The last segment with anything in it, unless an earlier life has synced it. By the writer's rules
 * all segments before it were synced to their ends. */
static const struct sealed_segment *unproven(const struct store *store) {
    const struct recovery *recovery = store->recovery;
    if (recovery->found_count == 0)
        return NULL;
    const struct sealed_segment *last = &recovery->found[recovery->found_count - 1];
    return last->number >= store->live->facts.open_from ? last : NULL;
}

static struct file_id file_of(const struct sealed_segment *segment) {
    return (struct file_id){.kind = FILE_LOG, .number = segment->number};
}

static disk_completion on_read, on_written, on_synced, on_named;

void recovery_save_next(struct store *store, struct effects *effects) {
    struct recovery *recovery = store->recovery;
    const struct sealed_segment *segment = unproven(store);
    uint64_t kept_to = recovery->rewrite_from + recovery->rewriting.size;
    uint64_t left = segment->end - (kept_to < segment->end ? kept_to : recovery->rewritten_to);
    uint64_t size = left < RECOVERY_REWRITE_BYTES ? left : RECOVERY_REWRITE_BYTES;
    struct file_id file = file_of(segment);
    if (kept_to < segment->end)
        effects_read(effects, recovery_draw(store, on_read), file, kept_to, size);
    else if (left > 0)
        effects_write(effects, recovery_draw(store, on_written), file, recovery->rewritten_to,
                      bytes_slice(buffer_bytes(&recovery->rewriting),
                                  (size_t)(recovery->rewritten_to - recovery->rewrite_from),
                                  (size_t)size));
    else
        effects_sync(effects, recovery_draw(store, on_synced), file);
}

static void rewrite(struct store *store, struct effects *effects) {
    struct recovery *recovery = store->recovery;
    recovery->refused = false;
    recovery->rewritten_to = recovery->rewrite_from;
    recovery_save_next(store, effects);
}

void recovery_save(struct store *store, struct effects *effects) {
    struct recovery *recovery = store->recovery;
    recovery->phase = RECOVERY_SYNCING;
    buffer_clear(&recovery->rewriting);
    MARK_IF(store, unproven(store) != NULL, LOG_TAIL_REWRITTEN);
    if (unproven(store) == NULL)
        recovery_start_anew(store, effects);
    else
        rewrite(store, effects);
    recovery_repeat_manifest(store, effects);
}

static void on_read(struct store *store, struct disk_wait *wait, const struct disk_done *done,
                    struct effects *effects) {
    (void)wait;
    struct recovery *recovery = store->recovery;
    if (recovery_was_refused(store, done->status, effects))
        return;
    if (done->bytes.size == 0) {
        recovery_fail(store, file_of(unproven(store)),
                      recovery->rewrite_from + recovery->rewriting.size,
                      "the log has become shorter");
        return;
    }
    buffer_append(&recovery->rewriting, done->bytes);
    recovery_save_next(store, effects);
}

/* Then all of it is written anew, after a pause. */
static bool has_failed(struct store *store, const char *verb, enum disk_status status,
                       struct effects *effects) {
    if (status == DISK_OK)
        return false;
    store->recovery->refused = true;
    trouble_note(store, TROUBLE_LOG, verb, file_of(unproven(store)), status, effects);
    return true;
}

static void on_written(struct store *store, struct disk_wait *wait, const struct disk_done *done,
                       struct effects *effects) {
    (void)wait;
    struct recovery *recovery = store->recovery;
    if (has_failed(store, "write", done->status, effects))
        return;
    uint64_t left = unproven(store)->end - recovery->rewritten_to;
    recovery->rewritten_to += left < RECOVERY_REWRITE_BYTES ? left : RECOVERY_REWRITE_BYTES;
    recovery_save_next(store, effects);
}

static void on_synced(struct store *store, struct disk_wait *wait, const struct disk_done *done,
                      struct effects *effects) {
    (void)wait;
    if (!has_failed(store, "sync", done->status, effects))
        effects_sync_directory(effects, recovery_draw(store, on_named));
}

static void on_named(struct store *store, struct disk_wait *wait, const struct disk_done *done,
                     struct effects *effects) {
    (void)wait;
    if (has_failed(store, "sync", done->status, effects))
        return;
    trouble_over(store, TROUBLE_LOG, effects);
    recovery_start_anew(store, effects);
}

void recovery_pump(struct store *store, struct effects *effects) {
    struct recovery *recovery = store->recovery;
    recovery_repeat(store, effects);
    if (recovery->phase == RECOVERY_SYNCING && recovery->refused &&
        !trouble_waits(&store->live->troubles, TROUBLE_LOG))
        rewrite(store, effects);
    recovery_repeat_manifest(store, effects);
}
