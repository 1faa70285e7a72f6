#include "tests/store/support/grouped_store.h"

#include "engine/base/hash.h"
#include "engine/base/text.h"
#include "engine/store/store.h"

#include <setjmp.h>
#include <stdarg.h>

#include <cmocka.h>

struct grouped_store grouped;

static void key_name(uint32_t key, struct buffer *to) {
    buffer_clear(to);
    buffer_put_u8(to, (uint8_t)('a' + key / KEYS_PER_GROUP));
    text_append(to, "/");
    text_append_u64(to, key % KEYS_PER_GROUP);
}

/* Prefix g < GROUPS is a whole group; the next ten are "d/0" to "d/9". */
static void prefix_name(uint32_t prefix, struct buffer *to) {
    buffer_clear(to);
    buffer_put_u8(to, (uint8_t)('a' + (prefix < GROUPS ? prefix : GROUPS - 1)));
    text_append(to, "/");
    if (prefix >= GROUPS)
        text_append_u64(to, prefix - GROUPS);
}

static void value_of(uint64_t sequence, struct buffer *to) {
    buffer_clear(to);
    for (uint32_t left = grouped.deeds[sequence].size; left > 0;) {
        uint64_t bytes = hash_mix(sequence, left);
        uint32_t size = left < sizeof bytes ? left : (uint32_t)sizeof bytes;
        buffer_append(to, bytes_of(&bytes, size));
        left -= size;
    }
}

static void take(void) {
    manual_disk_take(&grouped.disk, &grouped.effects);
    effects_clear(&grouped.effects);
}

void grouped_store_pump(void) {
    store_pump(grouped.store, grouped.now, &grouped.effects);
    take();
}

bool grouped_store_step(void) {
    struct disk_done done;
    grouped.now.nanoseconds += 1000;
    bool performed = manual_disk_perform(&grouped.disk, &done);
    if (performed)
        assert_true(store_on_disk(grouped.store, &done, grouped.now, &grouped.effects));
    struct instant deadline = store_deadline(grouped.store);
    bool due = deadline.nanoseconds != UINT64_MAX;
    if (!performed && due && instant_before(grouped.now, deadline))
        grouped.now = deadline;
    grouped_store_pump();
    return performed || due;
}

void grouped_store_settle(void) {
    while (grouped_store_step())
        continue;
}

void grouped_store_start(void) {
    store_destroy(grouped.store);
    grouped.store = store_create(&grouped.config);
    store_start(grouped.store, grouped.now, &grouped.effects);
    take();
    while (store_phase(grouped.store) == STORE_PHASE_RECOVERING && grouped_store_step())
        continue;
    if (store_phase(grouped.store) != STORE_PHASE_SERVING)
        print_error("%.*s\n", (int)store_failure(grouped.store).size,
                    (const char *)store_failure(grouped.store).data);
    assert_int_equal(store_phase(grouped.store), STORE_PHASE_SERVING);
}

void grouped_store_set_up(uint64_t seed) {
    memset(&grouped, 0, sizeof grouped);
    manual_disk_init(&grouped.disk, seed);
    grouped.config = store_host_small_config();
    grouped_store_start();
}

void grouped_store_tear_down(void) {
    store_destroy(grouped.store);
    grouped.store = NULL;
    effects_deinit(&grouped.effects);
    manual_disk_deinit(&grouped.disk);
}

static uint64_t digest_of(uint64_t sequence) {
    return sequence == 0 ? 0 : hash_mix(sequence, 7);
}

static bool has_tally(uint32_t key) {
    return key / KEYS_PER_GROUP < GROUPS - 1;
}

static uint32_t tally_of(uint32_t key) {
    return key / KEYS_PER_GROUP * STORE_TALLIES_PER_PAGE + key % 5;
}

bool grouped_store_put(uint32_t key, uint32_t size) {
    struct buffer name = {0}, value = {0};
    key_name(key, &name);
    grouped.deeds[grouped.last + 1] = (struct deed){.key = key, .size = size};
    value_of(grouped.last + 1, &value);
    struct store_batch batch = {
        .count = 1,
        .entries = {{.key = buffer_bytes(&name), .value = buffer_bytes(&value)}},
        .has_tally = has_tally(key),
        .tally = {.tally = tally_of(key),
                  .digest = digest_of(grouped.held[key]) ^ digest_of(grouped.last + 1),
                  .count = grouped.held[key] == 0 ? 1 : 0},
    };
    uint64_t sequence;
    enum store_status status = store_write(grouped.store, &batch, grouped.now, &sequence);
    if (status == STORE_OK) {
        grouped.last++;
        assert_int_equal(sequence, grouped.last);
        grouped.held[key] = sequence;
    }
    buffer_deinit(&name);
    buffer_deinit(&value);
    return status == STORE_OK;
}

static void forget(uint32_t prefix) {
    struct buffer name = {0}, start_of = {0};
    prefix_name(prefix, &start_of);
    for (uint32_t key = 0; key < KEYS; key++) {
        key_name(key, &name);
        if (bytes_start_with(buffer_bytes(&name), buffer_bytes(&start_of)))
            grouped.held[key] = 0;
    }
    buffer_deinit(&name);
    buffer_deinit(&start_of);
}

bool grouped_store_remove_prefix(uint32_t prefix) {
    struct buffer name = {0};
    prefix_name(prefix, &name);
    uint64_t sequence;
    uint32_t page = prefix < GROUPS - 1 ? prefix : STORE_NO_PAGE;
    enum store_status status =
        store_remove_prefix(grouped.store, buffer_bytes(&name), page, grouped.now, &sequence);
    if (status == STORE_OK) {
        grouped.last++;
        assert_int_equal(sequence, grouped.last);
        grouped.deeds[sequence] = (struct deed){.key = KEYS + prefix};
        forget(prefix);
    }
    buffer_deinit(&name);
    return status == STORE_OK;
}

static void check_get(uint32_t key) {
    struct buffer name = {0}, expected = {0};
    struct bytes value;
    enum store_status status;
    key_name(key, &name);
    while ((status = store_get(grouped.store, buffer_bytes(&name), 1, &value, &grouped.effects)) ==
               STORE_NEED_BLOCK ||
           status == STORE_BUSY) {
        take();
        assert_true(grouped_store_step());
    }
    assert_int_equal(status, grouped.held[key] == 0 ? STORE_ABSENT : STORE_OK);
    if (status == STORE_OK) {
        value_of(grouped.held[key], &expected);
        assert_true(bytes_equal(value, buffer_bytes(&expected)));
    }
    buffer_deinit(&name);
    buffer_deinit(&expected);
}

static uint32_t count_by_scan(void) {
    struct buffer from = {0};
    struct store_entry entry;
    uint32_t count = 0;
    for (;;) {
        enum store_status status = store_scan(grouped.store, (struct bytes){0}, buffer_bytes(&from),
                                              count > 0, 2, &entry, &grouped.effects);
        take();
        if (status == STORE_ABSENT)
            break;
        if (status == STORE_NEED_BLOCK || status == STORE_BUSY) {
            assert_true(grouped_store_step());
            continue;
        }
        assert_int_equal(status, STORE_OK);
        buffer_clear(&from);
        buffer_append(&from, entry.key);
        count++;
    }
    buffer_deinit(&from);
    return count;
}

static void check_tallies(void) {
    for (uint32_t page = 0; page < GROUPS - 1; page++) {
        uint64_t digests[STORE_TALLIES_PER_PAGE] = {0};
        int64_t counts[STORE_TALLIES_PER_PAGE] = {0};
        for (uint32_t key = page * KEYS_PER_GROUP; key < (page + 1) * KEYS_PER_GROUP; key++) {
            digests[key % KEYS_PER_GROUP % 5] ^= digest_of(grouped.held[key]);
            counts[key % KEYS_PER_GROUP % 5] += grouped.held[key] != 0;
        }
        const uint64_t *told = store_tally_digests(grouped.store, page);
        for (uint32_t i = 0; i < STORE_TALLIES_PER_PAGE; i++) {
            uint32_t tally = page * STORE_TALLIES_PER_PAGE + i;
            uint64_t expected = i < 5 ? digests[i] : 0;
            assert_true((told == NULL ? 0 : told[i]) == expected);
            assert_int_equal(store_tally_count(grouped.store, tally), counts[i]);
        }
    }
}

void grouped_store_check(void) {
    uint32_t live = 0;
    for (uint32_t key = 0; key < KEYS; key++) {
        check_get(key);
        live += grouped.held[key] != 0;
    }
    assert_int_equal(count_by_scan(), live);
    check_tallies();
}

/* What the log and the tables have kept is the first so many deeds, and all of what was durable. */
static void recover(uint64_t durable) {
    grouped_store_start();
    uint64_t kept = store_durable(grouped.store);
    assert_true(kept >= durable && kept <= grouped.last);
    memset(grouped.held, 0, sizeof grouped.held);
    for (uint64_t sequence = 1; sequence <= kept; sequence++) {
        uint32_t key = grouped.deeds[sequence].key;
        if (key < KEYS)
            grouped.held[key] = sequence;
        else
            forget(key - KEYS);
    }
    grouped.last = kept;
}

void grouped_store_crash(enum crash_outcome outcome) {
    uint64_t durable = store_durable(grouped.store);
    manual_disk_crash(&grouped.disk, outcome);
    recover(durable);
}

void grouped_store_put_all(uint32_t from, uint32_t to, uint32_t size_max) {
    for (uint32_t key = from; key < to; key++) {
        while (!grouped_store_put(key, size_max - key % 40))
            assert_true(grouped_store_step());
        grouped_store_pump();
    }
}
