#include "engine/data/entry_key.h"
#include "engine/data/merkle.h"
#include "engine/data/object/full_key.h"
#include "engine/data/slot.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

/* Any byte or none, then "k" or not, then the first bytes of two marks. So the full key of one
 * name is another name. */
static void for_each_name(void (*check)(struct key_name parts, struct bytes key),
                          uint8_t database) {
    struct buffer name = {0}, key = {0};
    for (uint32_t first = 0; first <= UINT8_MAX + 1; first++) {
        for (uint32_t rest = 0; rest <= 4 * FULL_KEY_MARK_SIZE + 1; rest++) {
            name.size = key.size = 0;
            if (first <= UINT8_MAX)
                buffer_put_u8(&name, (uint8_t)first);
            buffer_append(&name, bytes_of("k", rest % 2));
            buffer_append(&name, bytes_of(FULL_KEY_MARK FULL_KEY_MARK, rest / 2));
            struct key_name parts = {buffer_bytes(&name), database};
            full_key_append(parts, &key);
            check(parts, buffer_bytes(&key));
        }
    }
    buffer_deinit(&name);
    buffer_deinit(&key);
}

static void store_and_send(struct bytes key, struct buffer *stored, struct buffer *sent) {
    struct entry_key entry = {.space = ENTRY_DATA,
                              .partition = slot_of_key(key),
                              .leaf = merkle_leaf_of_key(key),
                              .key = key};
    entry_key_encode(&entry, stored);
    full_key_put(sent, key);
}

static void check_reads_back(struct key_name parts, struct bytes key) {
    struct buffer stored = {0}, sent = {0}, spare = {0};
    struct entry_key entry;
    assert_int_equal(full_key_split(key).database, parts.database);
    assert_true(bytes_equal(full_key_split(key).name, parts.name));
    store_and_send(key, &stored, &sent);
    assert_true(entry_key_decode(buffer_bytes(&stored), &entry) && bytes_equal(entry.key, key));
    struct reader reader = reader_of(buffer_bytes(&sent));
    assert_true(bytes_equal(full_key_take(&reader, &spare), key) && reader_finished(&reader));
    buffer_deinit(&stored);
    buffer_deinit(&sent);
    buffer_deinit(&spare);
}

/* What reads back cannot be shared by two keys. */
static void name_and_database_read_back_from_every_form(void **state) {
    (void)state;
    for (uint32_t database = 0; database < DATABASES_MAX; database++)
        for_each_name(check_reads_back, (uint8_t)database);
}

static void check_as_released(struct key_name parts, struct bytes key) {
    struct buffer released = {0}, now = {0};
    entry_key_leaf_prefix(slot_of_name(parts.name), merkle_leaf_of_hash(hash64(parts.name)),
                          &released);
    buffer_append(&released, parts.name);
    buffer_put_bytes(&released, parts.name);
    store_and_send(key, &now, &now);
    assert_true(bytes_equal(buffer_bytes(&now), buffer_bytes(&released)));
    assert_int_equal(full_key_hash(key), hash64(parts.name));
    buffer_deinit(&released);
    buffer_deinit(&now);
}

static void database_0_is_stored_sent_and_hashed_as_in_every_release(void **state) {
    (void)state;
    for_each_name(check_as_released, 0);
}

static void only_fifteen_leaves_make_a_key_that_may_be_sent_whole(void **state) {
    (void)state;
    uint32_t accepted = 0;
    for (uint32_t leaf = 0; leaf <= UINT8_MAX; leaf++) {
        const uint8_t sent[] = {0x86, 0x80, 0x04, (uint8_t)leaf, 'k', 0, 'd', 'b', 0xff};
        struct reader reader = reader_of(bytes_of(sent, sizeof sent));
        bool lacks_leaf;
        (void)full_key_take_sent(&reader, &lacks_leaf);
        accepted += reader_finished(&reader);
    }
    assert_int_equal(accepted, DATABASES_MAX - 1);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(name_and_database_read_back_from_every_form),
        cmocka_unit_test(database_0_is_stored_sent_and_hashed_as_in_every_release),
        cmocka_unit_test(only_fifteen_leaves_make_a_key_that_may_be_sent_whole),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
