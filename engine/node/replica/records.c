#include "engine/node/replica/records.h"

#include "engine/node/replica/replica.h"

enum store_status record_save(struct node *node, enum node_record_kind kind, struct bytes body,
                              uint64_t *sequence) {
    struct store_batch batch = {0};
    return record_save_with(node, kind, body, &batch, sequence);
}

enum store_status record_save_with(struct node *node, enum node_record_kind kind, struct bytes body,
                                   struct store_batch *batch, uint64_t *sequence) {
    struct buffer key = {0}, value = {0};
    node_record_key(kind, &key);
    node_record_encode(kind, body, &value);
    batch->entries[batch->count++] =
        (struct store_entry){.key = buffer_bytes(&key), .value = buffer_bytes(&value)};
    enum store_status status = replica_store_write(node, batch, sequence);
    batch->count--;
    buffer_deinit(&key);
    buffer_deinit(&value);
    return status;
}
