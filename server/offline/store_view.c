#include "server/offline/store_view.h"

#include "engine/base/text.h"
#include "engine/data/entry_key.h"
#include "engine/data/node_record.h"
#include "engine/data/object/object.h"
#include "engine/store/live/quarantine.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

enum { VIEW_TALLIES = (1 << 20) * STORE_TALLIES_PER_PAGE, VIEW_CACHE_BYTES = 16 << 20 };

/* An operation that was asked for and is yet to be answered. */
struct waiting {
    enum effect_kind kind;
    struct file_id file;
    uint64_t ticket, offset, size;
};

struct store_view {
    const struct stopped_store *stopped;
    struct store *store;
    struct effects effects;
    struct waiting *waiting;
    size_t count, capacity;
    struct buffer from;
    bool began;
    bool passes_new_damage;
};

static void take_effects(struct store_view *view) {
    for (size_t i = 0; i < view->effects.count; i++) {
        const struct effect *effect = &view->effects.items[i];
        if (effect->ticket == 0)
            continue;
        if (view->count == view->capacity) {
            view->capacity = view->capacity == 0 ? 64 : 2 * view->capacity;
            view->waiting = realloc(view->waiting, view->capacity * sizeof *view->waiting);
            CHECK(view->waiting != NULL);
        }
        view->waiting[view->count++] = (struct waiting){.kind = effect->kind,
                                                        .file = effect->file,
                                                        .ticket = effect->ticket,
                                                        .offset = effect->offset,
                                                        .size = effect->size};
    }
    effects_clear(&view->effects);
}

/* What could not be read is asked for again, without a pause: the directory is locked. */
static bool skip_pause(struct store_view *view) {
    struct instant due = store_deadline(view->store);
    if (store_phase(view->store) != STORE_PHASE_RECOVERING || due.nanoseconds == UINT64_MAX)
        return false;
    store_pump(view->store, due, &view->effects);
    take_effects(view);
    return true;
}

/* Answers the oldest operation. Operations that would change the directory are answered and not
 * done. */
static bool step(struct store_view *view) {
    if (view->count == 0)
        return skip_pause(view);
    struct waiting operation = view->waiting[0];
    view->count--;
    memmove(view->waiting, view->waiting + 1, view->count * sizeof *view->waiting);
    struct buffer bytes = {0};
    struct disk_done done = {.ticket = operation.ticket, .status = DISK_OK};
    if (operation.kind == EFFECT_READ) {
        if (!stopped_store_read(view->stopped, operation.file, operation.offset, operation.size,
                                &bytes))
            done.status = DISK_ERROR;
        done.bytes = buffer_bytes(&bytes);
    } else if (operation.kind == EFFECT_LIST) {
        done.files = view->stopped->files;
        done.file_count = view->stopped->file_count;
    }
    (void)store_on_disk(view->store, &done, (struct instant){0}, &view->effects);
    take_effects(view);
    buffer_deinit(&bytes);
    return true;
}

/* A store that knows of damage starts as its node starts it: without what is in quarantine. */
static bool knows_of_damage(const struct stopped_store *stopped) {
    struct found_manifest found;
    stopped_store_manifest(stopped, &found);
    bool knows = found.state.damages.count > 0;
    manifest_state_deinit(&found.state);
    return knows;
}

static struct store_view *open_view(const struct stopped_store *stopped, bool passes_new_damage,
                                    struct buffer *problem) {
    struct store_view *view = calloc(1, sizeof *view);
    CHECK(view != NULL);
    struct store_config config = store_config_default();
    config.tally_count = VIEW_TALLIES;
    config.cache_bytes = VIEW_CACHE_BYTES;
    config.salvages = passes_new_damage || knows_of_damage(stopped);
    view->passes_new_damage = passes_new_damage;
    view->stopped = stopped;
    view->store = store_create(&config);
    store_start(view->store, (struct instant){0}, &view->effects);
    take_effects(view);
    while (store_phase(view->store) == STORE_PHASE_RECOVERING && step(view))
        continue;
    if (store_phase(view->store) == STORE_PHASE_SERVING)
        return view;
    buffer_append(problem, store_failure(view->store));
    store_view_close(view);
    return NULL;
}

struct store_view *store_view_open(const struct stopped_store *stopped, struct buffer *problem) {
    return open_view(stopped, false, problem);
}

struct store_view *store_view_salvage(const struct stopped_store *stopped, struct buffer *problem) {
    return open_view(stopped, true, problem);
}

void store_view_close(struct store_view *view) {
    if (view == NULL)
        return;
    store_destroy(view->store);
    effects_deinit(&view->effects);
    buffer_deinit(&view->from);
    free(view->waiting);
    free(view);
}

void store_view_rewind(struct store_view *view) {
    buffer_clear(&view->from);
    view->began = false;
}

/* False when nothing is left that could end the wait. */
static bool wait_for_block(struct store_view *view) {
    uint64_t waiter;
    /* A cursor waits until the manifest has the damage. store_pump() would also compact. */
    if (view->passes_new_damage)
        quarantine_pump(view->store, &view->effects);
    take_effects(view);
    if (!step(view) && !store_next_ready(view->store, &waiter))
        return false;
    while (store_next_ready(view->store, &waiter))
        continue;
    return true;
}

struct store *store_view_store(struct store_view *view) {
    return view->store;
}

enum store_status store_view_step(struct store_view *view, struct store_cursor *cursor,
                                  struct store_entry *entry) {
    enum store_status status;
    while ((status = store_cursor_next(cursor, 1, entry, &view->effects)) == STORE_NEED_BLOCK ||
           status == STORE_BUSY) {
        if (!wait_for_block(view))
            return STORE_FAILED;
    }
    take_effects(view);
    return status;
}

enum store_status store_view_next(struct store_view *view, struct bytes prefix,
                                  struct store_entry *entry) {
    enum store_status status;
    while ((status = store_scan(view->store, prefix, buffer_bytes(&view->from), view->began, 1,
                                entry, &view->effects)) == STORE_NEED_BLOCK ||
           status == STORE_BUSY) {
        if (!wait_for_block(view))
            return STORE_FAILED;
    }
    take_effects(view);
    if (status == STORE_OK) {
        buffer_clear(&view->from);
        buffer_append(&view->from, entry->key);
        view->began = true;
    }
    return status;
}

struct totals {
    uint64_t digest;
    int64_t count;
    uint64_t unreadable; /* keys and hints whose objects cannot be decoded */
    uint8_t unreadable_format;
    bool foreign; /* entries that no node wrote: their totals mean something else */
    bool is_of_node, has_old_objects, is_converted;
};

static bool is_record(const struct entry_key *key, enum node_record_kind kind) {
    return key->space == ENTRY_META && bytes_equal(key->key, bytes_of_text(node_record_name(kind)));
}

static void add_entry(struct totals *totals, const struct store_entry *entry,
                      struct object *object) {
    struct entry_key key;
    if (!entry_key_decode(entry->key, &key)) {
        totals->foreign = true;
        return;
    }
    totals->is_of_node |= is_record(&key, NODE_RECORD_INCARNATION);
    totals->is_converted |= is_record(&key, NODE_RECORD_CONVERTED);
    if (key.space != ENTRY_DATA && key.space != ENTRY_HINT)
        return;
    if (!object_decode(entry->value, object)) {
        totals->foreign = true;
        totals->unreadable++;
        totals->unreadable_format = object_format(entry->value);
    } else if (key.space == ENTRY_DATA) {
        totals->has_old_objects |= object_format(entry->value) != OBJECT_VERSION;
        totals->digest ^= object_digest(object, key.key);
        totals->count += object_live_count(object) > 0;
    }
}

/* False when not all could be read. */
static bool add_entries(struct store_view *view, struct totals *totals) {
    struct store_entry entry;
    enum store_status status;
    struct object *object = malloc(sizeof *object);
    CHECK(object != NULL);
    store_view_rewind(view);
    while ((status = store_view_next(view, (struct bytes){0}, &entry)) == STORE_OK)
        add_entry(totals, &entry, object);
    free(object);
    return status == STORE_ABSENT;
}

/* Until a node has converted the objects of release 0.1, the totals have that release's digests. */
static bool awaits_conversion(const struct store_view *view, const struct totals *totals) {
    struct found_manifest found;
    stopped_store_manifest(view->stopped, &found);
    bool may_have_begun = found.state.facts.formats.size > 0;
    manifest_state_deinit(&found.state);
    return !totals->is_converted && (totals->has_old_objects || may_have_begun);
}

static bool totals_fit(struct store_view *view, const struct totals *totals, bool is_whole,
                       struct buffer *problem) {
    if (!is_whole) {
        text_append(problem, "its entries cannot all be read");
        return false;
    }
    uint64_t digest = store_digest_total(view->store);
    if (totals->foreign || awaits_conversion(view, totals) ||
        (digest == totals->digest && store_count_total(view->store) == totals->count))
        return true;
    char text[200];
    snprintf(text, sizeof text,
             "the totals do not fit the entries: %" PRIi64 " keys are counted, there are %" PRIi64
             "%s",
             store_count_total(view->store), totals->count,
             digest == totals->digest ? "" : ", and their digests differ");
    text_append(problem, text);
    return false;
}

bool store_view_totals_fit(struct store_view *view, struct buffer *problem) {
    struct store_damage damage;
    struct totals totals = {0};
    bool is_whole = add_entries(view, &totals);
    if (totals.is_of_node && totals.unreadable > 0) {
        text_append_u64(problem, totals.unreadable);
        text_append(problem, " object(s) cannot be decoded; the last claims format ");
        text_append_u64(problem, totals.unreadable_format);
        return false;
    }
    /* The totals still count what is lost; the node counts anew when it heals. */
    return store_next_damage(view->store, 0, &damage) ||
           totals_fit(view, &totals, is_whole, problem);
}

bool store_view_is_counted(struct store_view *view, struct buffer *problem) {
    struct totals totals = {0};
    bool is_whole = add_entries(view, &totals);
    return totals_fit(view, &totals, is_whole, problem);
}
