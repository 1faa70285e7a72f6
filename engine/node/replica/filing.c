#include "engine/node/replica/filing.h"

#include "engine/node/core/core.h"
#include "engine/node/replica/records.h"
#include "engine/node/replica/replica.h"

void filing_load(struct node *node, struct bytes saved) {
    struct reader reader = reader_of(saved);
    uint64_t version = reader_u64(&reader);
    node->replica->filed = reader_finished(&reader) ? version : 0;
    /* Nothing lies here yet. */
    if (store_was_born(node->store))
        node->replica->filed = node->map;
}

static bool has_one_class(const struct node *node) {
    uint32_t count = 0;
    for (uint32_t i = 0; i < KEY_CLASSES; i++)
        count += node->classes[i].before > 0;
    return count == 1;
}

bool filing_is_done(const struct node *node) {
    uint64_t wanted = has_one_class(node) ? node->map_filed : node->map;
    return node->replica->filed >= wanted;
}

void filing_stage(struct node *node) {
    if (node->map == 1 || node->replica->recount.left > 0 || filing_is_done(node))
        return;
    struct buffer value = {0};
    buffer_put_u64(&value, node->map);
    records_stage(&node->replica->records, NODE_RECORD_FILED, buffer_bytes(&value));
    node->replica->filed = node->map;
    buffer_deinit(&value);
}
