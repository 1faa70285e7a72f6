#include "engine/node/replica/promises.h"

#include "engine/base/memory.h"

void promises_deinit(struct promises *promises) {
    size_t position = 0;
    uint64_t key;
    for (void *promise; (promise = id_map_next(&promises->by_key, &position, &key)) != NULL;)
        memory_release(promise);
    id_map_deinit(&promises->by_key);
}

/* --- single keys ------------------------------------------------------------------------------ */

struct timestamp promises_of(const struct promises *promises, uint64_t key) {
    const struct promise *promise = id_map_get(&promises->by_key, key);
    return promise == NULL ? promises->blanket
                           : timestamp_later(promise->ballot, promises->blanket);
}

const struct promise *promises_turn(const struct promises *promises, uint64_t key,
                                    struct instant now) {
    const struct promise *promise = id_map_get(&promises->by_key, key);
    return promise != NULL && instant_before(now, promise->turn_ends) ? promise : NULL;
}

/* A blanket above a round that is under way would fail that round, so its promise stays. */
static void fold(struct promises *promises, struct instant now) {
    struct id_map kept = {0};
    size_t position = 0;
    uint64_t key;
    struct promise *promise;
    while ((promise = id_map_next(&promises->by_key, &position, &key)) != NULL) {
        if (instant_before(now, promise->turn_ends)) {
            id_map_put(&kept, key, promise);
            if (instant_before(promises->folds_from, promise->turn_ends))
                promises->folds_from = promise->turn_ends;
        } else {
            promises->blanket = timestamp_later(promises->blanket, promise->ballot);
            memory_release(promise);
        }
    }
    id_map_deinit(&promises->by_key);
    promises->by_key = kept;
}

bool promises_make_room(struct promises *promises, size_t most, struct instant now) {
    if (promises->by_key.count >= most && instant_reached(now, promises->folds_from))
        fold(promises, now);
    return promises->by_key.count < most;
}

void promises_give(struct promises *promises, uint64_t key, const struct promise *promise) {
    CHECK(timestamp_is_later(promise->ballot, promises_of(promises, key)));
    CHECK(!timestamp_is_later(promise->ballot, promises->ceiling));
    struct promise *kept = id_map_get(&promises->by_key, key);
    if (kept == NULL) {
        id_map_make_room(&promises->by_key);
        kept = memory_allocate(sizeof *kept);
        id_map_put(&promises->by_key, key, kept);
    }
    *kept = *promise;
}

void promises_end_turn(struct promises *promises, uint64_t key, struct timestamp ballot) {
    struct promise *promise = id_map_get(&promises->by_key, key);
    if (promise != NULL && promise->ballot.value == ballot.value)
        promise->turn_ends = (struct instant){0};
}

void promises_fulfil(struct promises *promises, uint64_t key, struct timestamp ballot) {
    const struct promise *promise = id_map_get(&promises->by_key, key);
    if (promise != NULL && !timestamp_is_later(promise->ballot, ballot))
        memory_release(id_map_remove(&promises->by_key, key));
}

bool promises_note_removal(struct promises *promises, uint64_t key, struct timestamp known) {
    struct timestamp promised = promises_of(promises, key);
    promises_fulfil(promises, key, known);
    if (!timestamp_is_later(promised, timestamp_later(known, promises->blanket_of_absent)))
        return false;
    promises->blanket_of_absent = promised;
    return true;
}

/* --- all keys --------------------------------------------------------------------------------- */

/* Whatever this member has promised and forgotten, the owner that asked had promised first. */
static void adopt_heard(struct promises *promises) {
    promises->blanket = timestamp_later(promises->blanket, promises->heard);
    promises->blanket_of_absent = timestamp_later(promises->blanket_of_absent, promises->heard);
    promises->ceiling = timestamp_later(promises->ceiling, promises->heard);
}

void promises_hear(struct promises *promises, struct timestamp ceiling) {
    promises->heard = timestamp_later(promises->heard, ceiling);
    if (!promises->is_whole)
        adopt_heard(promises);
}

void promises_doubt(struct promises *promises) {
    promises->is_whole = false;
    adopt_heard(promises);
}

void promises_encode(const struct promises *promises, struct buffer *to) {
    buffer_put_u64(to, promises->ceiling.value);
    buffer_put_u64(to, promises->blanket_of_absent.value);
    buffer_put_u8(to, promises->is_whole);
}

void promises_load(struct promises *promises, struct bytes saved) {
    struct reader reader = reader_of(saved);
    struct timestamp ceiling = {reader_u64(&reader)}, of_absent = {reader_u64(&reader)};
    bool is_whole = reader_u8(&reader) == 1;
    if (!reader_finished(&reader))
        return;
    promises->ceiling = timestamp_later(promises->ceiling, ceiling);
    promises->blanket = promises->ceiling;
    promises->blanket_of_absent = timestamp_later(promises->blanket_of_absent, of_absent);
    promises->is_whole = is_whole;
}
