/* Gives a stopped node wrong Merkle trees: removes the keys that contain TEXT, but not their
 * tallies.
 *
 *     dunlin_lose_keys DIRECTORY TEXT
 */
#include "engine/data/entry_key.h"
#include "engine/data/keyspace_config.h"
#include "server/library/blocking_store.h"

#include <string.h>

int main(int argc, char **argv) {
    static const uint8_t DATA = ENTRY_DATA;
    CHECK(argc == 3);
    struct buffer problem = {0}, key = {0};
    struct store_config config = store_config_default();
    config.tally_count *= KEYSPACE_CLASSES_MAX;
    struct blocking_store *store = blocking_store_open(argv[1], &config, &problem);
    CHECK(store != NULL);
    struct store_entry entry;
    buffer_put_u8(&key, DATA);
    while (blocking_store_scan(store, bytes_of(&DATA, 1), buffer_bytes(&key), true, &entry) ==
           STORE_OK) {
        buffer_clear(&key);
        buffer_append(&key, entry.key);
        if (memmem(key.data, key.size, argv[2], strlen(argv[2])) != NULL)
            CHECK(blocking_store_remove(store, buffer_bytes(&key), false) == STORE_OK);
    }
    buffer_deinit(&key);
    return !blocking_store_close(store, &problem);
}
