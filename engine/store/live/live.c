#include "engine/store/live/live.h"

#include "engine/base/list.h"
#include "engine/base/mark.h"
#include "engine/store/cache/cache.h"
#include "engine/store/memtable/memtables.h"

enum { LARGE_SNAPSHOT_BYTES = 1 << 20 };

/* A file that could not be removed is removed at the next start. */
static void on_removed(struct store *store, struct disk_wait *wait, const struct disk_done *done,
                       struct effects *effects) {
    (void)store, (void)wait, (void)done, (void)effects;
}

static void on_manifest(struct store *store, struct disk_wait *wait, const struct disk_done *done,
                        struct effects *effects) {
    struct manifest_writer *manifest = &store->live->manifest;
    const struct manifest_purpose *purpose;
    if (done->status != DISK_OK)
        trouble_note(store, TROUBLE_MANIFEST, wait == &manifest->write_wait ? "write" : "sync",
                     manifest->file, done->status, effects);
    switch (manifest_writer_on_done(manifest, wait, done->status, &purpose, effects)) {
    case MANIFEST_WAITING:
        return;
    case MANIFEST_DONE:
        trouble_over(store, TROUBLE_MANIFEST, effects);
        quarantine_noted(store);
        if (purpose->noted != NULL)
            purpose->noted(store, effects);
        return;
    case MANIFEST_FAILED:
        MARK(store, MANIFEST_WRITE_FAILED);
        if (manifest->creating)
            live_remove_file(store, manifest->file);
        if (purpose->failed != NULL && store->live->phase != STORE_PHASE_FAILED)
            purpose->failed(store, effects);
        return;
    }
}

struct live *live_create(struct store *store, live_listener *on_change) {
    struct live *live = memory_allocate_zeroed(1, sizeof *live);
    live->on_change = on_change;
    live->remove_wait = (struct disk_wait){.complete = on_removed};
    live->version = version_create();
    trouble_init(&live->troubles);
    manifest_writer_init(&live->manifest, &store->tickets, on_manifest);
    quarantine_init(&live->quarantine);
    return live;
}

void live_destroy(struct store *store) {
    struct live *live = store->live;
    live_release_version(store, live->version);
    (void)live_destroy_dead_tables(store, UINT32_MAX);
    manifest_writer_deinit(&live->manifest);
    manifest_facts_deinit(&live->facts);
    quarantine_deinit(&live->quarantine);
    unreadable_deinit(&live->unreadable);
    buffer_deinit(&live->failure);
    trouble_deinit(&live->troubles);
    memory_release(live->removals);
    memory_release(live);
}

void live_fail(struct store *store, struct bytes sentence) {
    struct live *live = store->live;
    if (live->phase == STORE_PHASE_FAILED)
        return;
    live->phase = STORE_PHASE_FAILED;
    buffer_append(&live->failure, sentence);
    block_reads_wake_all(&store->cache->reads);
}

void live_fail_disk(struct store *store, const char *verb, struct file_id file,
                    enum disk_status status) {
    struct buffer sentence = {0};
    trouble_describe(&sentence, verb, file, status);
    live_fail(store, buffer_bytes(&sentence));
    buffer_deinit(&sentence);
}

/* --- what earlier lives have left ------------------------------------------------------------- */

void live_adopt(struct store *store, struct manifest_state *state) {
    store->live->facts = state->facts;
    state->facts = (struct manifest_facts){0};
    quarantine_adopt(&store->live->quarantine, &state->damages);
}

void live_pass_number(struct store *store, uint64_t number) {
    if (number >= store->live->facts.next_file)
        store->live->facts.next_file = number + 1;
}

uint64_t live_draw_number(struct store *store) {
    return store->live->facts.next_file++;
}

void live_seal_logs(struct store *store, const struct sealed_segment *segments, uint32_t count) {
    struct manifest_facts *facts = &store->live->facts;
    facts->sealed_count = 0;
    for (uint32_t i = 0; i < count; i++) {
        if (segments[i].last_sequence > facts->flushed_sequence)
            manifest_facts_seal(facts, segments[i]);
    }
    facts->open_from = facts->next_file;
    facts->log_first = facts->sealed_count > 0 ? facts->sealed[0].number : facts->next_file;
}

void live_drop_lost_tables(struct store *store, const struct table_list *lost) {
    struct version_edit edit = {.removed = *lost};
    struct version *whole = store->live->version;
    struct table_list dead = {0};
    store->live->version = version_apply(whole, &edit);
    version_release(whole, &dead);
    for (uint32_t i = 0; i < dead.count; i++)
        table_file_destroy(dead.items[i]);
    table_list_deinit(&dead);
}

void live_begin(struct store *store, bool born, bool closed_cleanly) {
    store->live->born = born;
    store->live->closed_cleanly = closed_cleanly;
    store->live->facts.closed = false;
    if (store->live->formats.renew != NULL) {
        struct buffer found = store->live->facts.formats;
        store->live->facts.formats = (struct buffer){0};
        store->live->formats.renew(buffer_bytes(&found), born, &store->live->facts.formats);
        buffer_deinit(&found);
    }
}

void store_set_formats(struct store *store, const struct store_formats *formats) {
    store->live->formats = *formats;
}

struct bytes store_formats(const struct store *store) {
    return buffer_bytes(&store->live->facts.formats);
}

void store_change_formats(struct store *store, struct bytes list) {
    if (bytes_equal(list, store_formats(store)))
        return;
    buffer_clear(&store->live->facts.formats);
    buffer_append(&store->live->facts.formats, list);
    store->live->formats_changed = true;
}

void live_enter(struct store *store, enum store_phase phase) {
    CHECK(phase >= store->live->phase && phase != STORE_PHASE_FAILED);
    store->live->phase = phase;
}

enum store_phase store_phase(const struct store *store) {
    return store->live->phase;
}

bool store_was_born(const struct store *store) {
    return store->live->born;
}

bool store_was_closed_cleanly(const struct store *store) {
    return store->live->closed_cleanly;
}

bool store_was_rolled_back(const struct store *store) {
    return store->live->facts.rolled_back;
}

bool store_was_repaired(const struct store *store) {
    return store->live->facts.repaired;
}

bool store_accept_rollback(struct store *store) {
    store->live->owes_acceptance |= store->live->facts.rolled_back;
    store->live->facts.rolled_back = store->live->facts.repaired = false;
    return !store->live->owes_acceptance;
}

/* --- files that go ---------------------------------------------------------------------------- */

void live_remove_file(struct store *store, struct file_id file) {
    struct live *live = store->live;
    if (live->removal_count == live->removal_capacity)
        live->removals = list_grow(live->removals, sizeof *live->removals, &live->removal_capacity);
    live->removals[live->removal_count++] = file;
}

void live_pump_removals(struct store *store, struct effects *effects) {
    struct live *live = store->live;
    if (live->removal_count > 0 && !live->remove_wait.pending)
        effects_remove(effects, tickets_draw(&store->tickets, &live->remove_wait),
                       live->removals[--live->removal_count]);
}

static void destroy_dead(struct store *store, struct table_file *file) {
    cache_forget_file(store->cache, file->number);
    if (file->is_kept)
        quarantine_set_aside(store, table_file_id(file));
    else
        live_remove_file(store, table_file_id(file));
    table_file_destroy(file);
}

void live_release_table(struct store *store, struct table_file *file) {
    if (table_file_release(file))
        destroy_dead(store, file);
}

void live_release_version(struct store *store, struct version *version) {
    version_release(version, &store->live->dead_tables);
}

bool live_destroy_dead_tables(struct store *store, uint32_t most) {
    struct table_list *dead = &store->live->dead_tables;
    for (uint32_t i = 0; i < most && dead->count > 0; i++)
        destroy_dead(store, dead->items[--dead->count]);
    if (dead->count == 0 && dead->items != NULL)
        table_list_deinit(dead);
    return dead->count == 0;
}

/* --- versions --------------------------------------------------------------------------------- */

static void note_expiring(struct live *live) {
    live->has_expiring = false;
    for (uint32_t level = 0; level < VERSION_LEVELS; level++) {
        for (uint32_t i = 0; i < live->version->levels[level].count; i++)
            live->has_expiring |= live->version->levels[level].tables[i]->expiring_count > 0;
    }
}

bool store_has_expiring(const struct store *store) {
    return store->live->has_expiring || memtables_have_expiring(store->memtables);
}

void live_install(struct store *store, const struct version_edit *edit) {
    struct live *live = store->live;
    struct version *old = live->version;
    live->version = version_apply(old, edit);
    if (live->started)
        version_follow_uses(live->version, edit);
    live->installs++;
    note_expiring(live);
    live->on_change(store);
    live_release_version(store, old);
}

void live_start(struct store *store) {
    live_enter(store, STORE_PHASE_SERVING);
    store->live->started = true;
    /* Their tables were installed before they were opened. */
    note_expiring(store->live);
    version_count_uses(store->live->version);
}

void live_note_flushed(struct store *store, uint64_t sequence, uint64_t log_first) {
    store->live->facts.flushed_sequence = sequence;
    store->live->facts.log_first = log_first;
}

/* --- the manifest ----------------------------------------------------------------------------- */

struct buffer *live_begin_record(struct store *store, const struct manifest_purpose *purpose,
                                 const struct manifest_facts *facts) {
    struct live *live = store->live;
    if (!manifest_writer_may_append(&live->manifest))
        return NULL;
    struct buffer *payload = manifest_writer_begin(&live->manifest, purpose, 0);
    manifest_put_facts(payload, facts, false);
    /* If this record fails, the snapshot of the next manifest has them. */
    if (live->formats_changed)
        manifest_put_formats(payload, store_formats(store));
    live->formats_changed = false;
    quarantine_put_pending(&live->quarantine, payload);
    return payload;
}

bool live_has_saved_formats(const struct store *store) {
    const struct live *live = store->live;
    return !live->formats_changed && manifest_writer_is_idle(&live->manifest) &&
           !live->manifest.doubtful;
}

bool live_admits_value_tables(struct store *store) {
    store->live->wants_value_tables = true;
    return store->live->manifest.admits_value_tables;
}

void live_put_snapshot(const struct store *store, struct buffer *to,
                       const struct manifest_facts *facts, const struct version *version) {
    struct manifest_facts all = *facts;
    all.formats = store->live->facts.formats;
    manifest_put_facts(to, &all, true);
    manifest_put_version(to, version);
    quarantine_put_all(&store->live->quarantine, to);
}

void live_begin_manifest(struct store *store, const struct manifest_purpose *purpose,
                         struct effects *effects) {
    struct live *live = store->live;
    MARK(store, MANIFEST_BEGUN);
    uint64_t number = live_draw_number(store);
    struct buffer *payload = manifest_writer_begin(&live->manifest, purpose, number);
    live->wants_value_tables |= version_has_value_tables(live->version);
    live->manifest.admits_value_tables = live->wants_value_tables;
    live_put_snapshot(store, payload, &live->facts, live->version);
    quarantine_carry(&live->quarantine);
    manifest_writer_send(&live->manifest, effects);
}

static void remove_older(struct store *store, struct effects *effects) {
    (void)effects;
    uint64_t older = store->live->manifest.older;
    if (older != 0)
        live_remove_file(store, (struct file_id){.kind = FILE_MANIFEST, .number = older});
}

static void note_acceptance(struct store *store, struct effects *effects) {
    (void)effects;
    store->live->owes_acceptance = false;
}

void live_pump_manifest(struct store *store, struct effects *effects) {
    static const struct manifest_purpose PURPOSE = {.noted = remove_older}, FORMATS = {0},
                                         ACCEPTANCE = {.noted = note_acceptance};
    struct live *live = store->live;
    struct manifest_writer *manifest = &live->manifest;
    const struct manifest_purpose *alone = live->owes_acceptance ? &ACCEPTANCE : &FORMATS;
    if ((live->formats_changed || live->owes_acceptance) && live->closing == CLOSE_NOT_ASKED &&
        live_begin_record(store, alone, &live->facts) != NULL)
        manifest_writer_send(manifest, effects);
    /* A large snapshot waits for as many bytes of edits, so an edit costs the same at any size. */
    uint64_t edits = manifest->offset - manifest->snapshot_end;
    bool is_long =
        live->closing == CLOSE_NOT_ASKED && edits > store->config.manifest_bytes &&
        (manifest->snapshot_end <= LARGE_SNAPSHOT_BYTES || edits > manifest->snapshot_end);
    bool is_bad =
        live->unreadable.bad_manifest == manifest->file.number && live->closing == CLOSE_NOT_ASKED;
    if (manifest_writer_is_idle(manifest) && !trouble_waits(&live->troubles, TROUBLE_MANIFEST) &&
        (manifest->doubtful || is_long || is_bad ||
         live->wants_value_tables != manifest->admits_value_tables))
        live_begin_manifest(store, &PURPOSE, effects);
}

void live_check(const struct store *store) {
    const struct live *live = store->live;
    version_check(live->version);
    quarantine_check(&live->quarantine);
    unreadable_check(&live->unreadable);
    if (!live->started)
        return;
    version_check_uses(live->version);
    CHECK(live->facts.flushed_sequence < store->log->next_sequence);
    CHECK(live->manifest.admits_value_tables || !version_has_value_tables(live->version));
    CHECK(live->facts.log_first <= live->facts.next_file);
    for (uint32_t level = 0; level < VERSION_ALL_LEVELS; level++) {
        for (uint32_t i = 0; i < live->version->levels[level].count; i++)
            CHECK(live->version->levels[level].tables[i]->number < live->facts.next_file);
    }
}
