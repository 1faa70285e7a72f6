#include "engine/node/replica/conversion.h"

#include "engine/base/text.h"
#include "engine/data/entry_key.h"
#include "engine/node/core/core.h"
#include "engine/node/core/narration.h"
#include "engine/node/replica/records.h"
#include "engine/node/replica/replica_state.h"

void conversion_load(struct node *node, struct bytes saved) {
    struct conversion *conversion = &node->replica->conversion;
    struct reader reader = reader_of(saved);
    if (reader_u8(&reader) == OBJECT_VERSION)
        return;
    conversion->unsaved = store_was_born(node->store);
    conversion->is_due = !conversion->unsaved;
}

/* A partition is a range of slots. With another number of partitions every key changes its
 * partition, except some of partition 0, which is looked at last. */
static enum store_status find_sample(struct node *node, uint64_t waiter,
                                     struct store_entry *entry) {
    static const uint8_t SECOND[] = {ENTRY_DATA, 0, 1};
    struct conversion *conversion = &node->replica->conversion;
    struct bytes data = bytes_of(SECOND, 1);
    if (!conversion->samples_first) {
        enum store_status status = store_scan(node->store, data, bytes_of(SECOND, sizeof SECOND),
                                              false, waiter, entry, node->effects);
        if (status != STORE_ABSENT)
            return status;
    }
    conversion->samples_first = true;
    return store_scan(node->store, data, data, false, waiter, entry, node->effects);
}

enum store_status conversion_check_partitions(struct node *node, uint64_t waiter,
                                              struct buffer *why) {
    struct store_entry entry;
    struct entry_key key;
    if (!node->replica->conversion.is_due)
        return STORE_OK;
    enum store_status status = find_sample(node, waiter, &entry);
    if (status == STORE_NEED_BLOCK || status == STORE_BUSY)
        return status;
    if (status != STORE_OK || !entry_key_decode(entry.key, &key) ||
        key.partition == partition_of_key(node, key.key))
        return STORE_OK;
    text_append(why, "the keys in this directory were not stored with `partitions: ");
    text_append_u64(why, node->config.partition_count);
    text_append(why, "`: this is fixed when a cluster is born. Set it back");
    return STORE_FAILED;
}

uint32_t conversion_left(const struct node *node) {
    return node->replica->conversion.is_due ? node->replica->recount.left : 0;
}

static void log_progress(struct node *node, uint32_t done) {
    struct buffer line = {0};
    text_append_u64(&line, done);
    text_append(&line, " of ");
    text_append_u64(&line, node->config.partition_count);
    text_append(&line, " partitions done, ");
    text_append_u64(&line, node->replica->conversion.rewritten);
    text_append(&line, " objects rewritten");
    narrate_bytes(node, NOTE_INFO,
                  done == node->config.partition_count
                      ? "has converted the data of an earlier release"
                      : "converts the data of an earlier release",
                  buffer_bytes(&line));
    buffer_deinit(&line);
}

static void follow_recount(struct node *node) {
    struct conversion *conversion = &node->replica->conversion;
    uint32_t left = node->replica->recount.left;
    uint32_t done = node->config.partition_count - left;
    uint32_t tenths = done * 10 / node->config.partition_count;
    if (!conversion->has_begun || tenths > conversion->tenths_told) {
        log_progress(node, done);
        conversion->has_begun = true;
        conversion->tenths_told = tenths;
    }
    conversion->is_due = left > 0;
    conversion->unsaved = left == 0;
}

bool conversion_is_pending(const struct node *node) {
    return node->replica->conversion.is_due || node->replica->conversion.unsaved;
}

void conversion_settle(struct node *node) {
    static const uint8_t BODY = OBJECT_VERSION;
    struct conversion *conversion = &node->replica->conversion;
    if (conversion->is_due)
        follow_recount(node);
    if (conversion->unsaved)
        records_stage(&node->replica->records, NODE_RECORD_CONVERTED, bytes_of(&BODY, 1));
    conversion->unsaved = false;
}

bool conversion_is_due(const struct node *node) {
    return node->replica->conversion.is_due;
}
