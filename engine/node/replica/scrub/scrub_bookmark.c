#include "engine/node/replica/scrub/scrub_bookmark.h"

#include "engine/base/hash.h"
#include "engine/data/entry_key.h"
#include "engine/node/core/core.h"
#include "engine/node/replica/replica_state.h"

static const uint8_t NAME[] = {ENTRY_META, 's', 'c', 'r', 'u', 'b'};

void scrub_bookmark_write(struct node *node, const struct scrub_bookmark *bookmark) {
    CHECK(bookmark->partition < node->config.partition_count);
    struct buffer value = {0};
    buffer_put_u64(&value, hash64(node->config.release));
    buffer_put_u64(&value, bookmark->written.milliseconds);
    buffer_put_u32(&value, bookmark->partition);
    buffer_put_u32(&value, bookmark->left);
    buffer_put_u64(&value, bookmark->table);
    struct store_batch batch = {.count = 1};
    batch.entries[0] =
        (struct store_entry){.key = bytes_of(NAME, sizeof NAME), .value = buffer_bytes(&value)};
    uint64_t sequence;
    if (replica_store_write(node, &batch, &sequence) == STORE_OK)
        store_want_durable(node->store, sequence);
    buffer_deinit(&value);
}

enum store_status scrub_bookmark_read(struct node *node, uint64_t waiter,
                                      struct scrub_bookmark *bookmark) {
    struct bytes value = {0};
    enum store_status status =
        store_get(node->store, bytes_of(NAME, sizeof NAME), waiter, &value, node->effects);
    if (status != STORE_OK)
        return status;
    struct reader reader = reader_of(value);
    uint64_t program = reader_u64(&reader);
    bookmark->written.milliseconds = reader_u64(&reader);
    bookmark->partition = reader_u32(&reader);
    bookmark->left = reader_u32(&reader);
    bookmark->table = reader_u64(&reader);
    bool counts = reader_finished(&reader) && program == hash64(node->config.release) &&
                  bookmark->written.milliseconds <= node->wall.milliseconds &&
                  bookmark->partition < node->config.partition_count &&
                  bookmark->left <= node->config.partition_count;
    return counts ? STORE_OK : STORE_ABSENT;
}
