#include "engine/node/replica/filing.h"

#include "engine/node/core/core.h"
#include "engine/node/replica/records.h"
#include "engine/node/replica/replica_state.h"

enum { SAVE_EVERY_SECONDS = 1 };

static size_t bitmap_size(const struct node *node) {
    return node->config.partition_count / 8 + 1;
}

void filing_load(struct node *node, struct bytes saved) {
    struct reader reader = reader_of(saved);
    uint64_t version = reader_u64(&reader);
    if (reader.left == sizeof(uint64_t) + bitmap_size(node)) {
        node->replica->filing.map = reader_u64(&reader);
        buffer_append(&node->replica->filing.left, reader_take(&reader, reader.left));
    }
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

static uint64_t wanted_map(const struct node *node) {
    return has_one_class(node) ? node->map_filed : node->map;
}

bool filing_is_done(const struct node *node) {
    return node->replica->filed >= wanted_map(node);
}

bool filing_was_left(const struct node *node, uint32_t partition) {
    const struct filing_progress *progress = &node->replica->filing;
    if (progress->left.size == 0 || progress->map < wanted_map(node) || progress->map > node->map)
        return true;
    return (progress->left.data[partition / 8] >> partition % 8 & 1) != 0;
}

bool filing_has_progress(const struct node *node) {
    return node->replica->filing.left.size > 0 && node->replica->filing.map == node->map;
}

/* The log has the record behind the corrections that it speaks of. */
static void stage(struct node *node) {
    const struct filing_progress *progress = &node->replica->filing;
    struct buffer value = {0};
    buffer_put_u64(&value, node->replica->filed);
    if (progress->left.size > 0) {
        buffer_put_u64(&value, progress->map);
        buffer_append(&value, buffer_bytes(&progress->left));
    }
    records_stage(&node->replica->records, NODE_RECORD_FILED, buffer_bytes(&value));
    buffer_deinit(&value);
}

/* Progress goes to the disk with each new map, because it releases the leftovers (leftovers.h). */
static void stage_progress(struct node *node) {
    struct filing_progress *progress = &node->replica->filing;
    bool has_new_map = progress->map != node->map;
    if (!has_new_map && instant_before(node->now, progress->saves_at))
        return;
    progress->saves_at = instant_after(node->now, duration_of_seconds(SAVE_EVERY_SECONDS));
    struct bytes left = bytes_of(node->replica->recount.wanted, bitmap_size(node));
    if (!has_new_map && bytes_equal(left, buffer_bytes(&progress->left)))
        return;
    progress->map = node->map;
    buffer_clear(&progress->left);
    buffer_append(&progress->left, left);
    stage(node);
}

/* A restart forgets the leftovers that wait, and only another recount finds them. The next process
 * takes progress to say that all leftovers are released. */
void filing_stage(struct node *node) {
    const struct leftovers *leftovers = &node->replica->leftovers;
    if (node->map == 1 || filing_is_done(node) || leftovers->wait || leftovers->suspected > 0)
        return;
    if (node->replica->recount.left > 0) {
        stage_progress(node);
        return;
    }
    node->replica->filed = node->map;
    buffer_deinit(&node->replica->filing.left);
    node->replica->filing = (struct filing_progress){0};
    stage(node);
}
