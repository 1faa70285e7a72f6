#include "engine/node/replica/loss/set_aside.h"

#include "engine/base/mark.h"
#include "engine/base/min_max.h"
#include "engine/data/entry_key.h"
#include "engine/node/core/core.h"
#include "engine/node/core/narration.h"
#include "engine/node/peers/peers.h"
#include "engine/node/replica/replica.h"

enum { NAME_SIZE = 10, RETRY_MILLISECONDS = 10, LOOK_MILLISECONDS_MAX = 60000 };

static struct bytes name_of(uint64_t number, uint8_t name[NAME_SIZE]) {
    name[0] = ENTRY_META;
    name[1] = '~';
    for (uint32_t i = NAME_SIZE; i > 2; number >>= 8)
        name[--i] = (uint8_t)number;
    return bytes_of(name, NAME_SIZE);
}

static void look_after(struct node *node, uint64_t milliseconds) {
    struct task *task = &node->replica->set_aside.task;
    task->timer.kind = TASK_SET_ASIDE;
    scheduler_wake_at(&node->scheduler, task, GROUP_ANTI_ENTROPY,
                      instant_after(node->now, duration_of_milliseconds(milliseconds)));
}

void set_aside_load(struct node *node, struct bytes saved) {
    struct set_aside *aside = &node->replica->set_aside;
    struct reader reader = reader_of(saved);
    aside->first = reader_u64(&reader);
    aside->next = max_u64(aside->first, reader_u64(&reader));
    aside->bytes = reader_u64(&reader);
    if (aside->first < aside->next)
        look_after(node, 0);
}

void set_aside_save(struct node *node) {
    const struct set_aside *aside = &node->replica->set_aside;
    struct buffer body = {0};
    CHECK(aside->first <= aside->next);
    if (aside->next == 0)
        return;
    buffer_put_u64(&body, aside->first);
    buffer_put_u64(&body, aside->next);
    buffer_put_u64(&body, aside->bytes);
    records_stage(&node->replica->records, NODE_RECORD_ASIDE, buffer_bytes(&body));
    buffer_deinit(&body);
}

void set_aside_if_overruled(struct node *node, struct bytes key, const struct object *object,
                            const struct object *other, struct timestamp known) {
    struct set_aside *aside = &node->replica->set_aside;
    if (!expiry_would_drop_live(node, object, other, known))
        return;
    struct buffer entry = {0};
    buffer_put_u64(&entry, node->wall.milliseconds);
    buffer_put_bytes(&entry, key);
    object_encode(object, &entry);
    if (!cluster_allows(node, PROTOCOL_INTEGRITY) || entry.size > STORE_VALUE_MAX ||
        aside->bytes + entry.size > node->config.set_aside_bytes_max) {
        aside->dropped++;
    } else {
        MARK(node, VALUE_SET_ASIDE, .key = key);
        if (aside->bytes == 0)
            narrate(node, NOTE_WARNING,
                    "takes old values for deleted: `dunlin backup set-aside` lists them");
        aside->bytes += entry.size;
        buffer_put_bytes(&aside->waiting, buffer_bytes(&entry));
        look_after(node, RETRY_MILLISECONDS);
    }
    buffer_deinit(&entry);
}

void set_aside_store(struct node *node) {
    struct set_aside *aside = &node->replica->set_aside;
    struct reader left = reader_of(buffer_bytes(&aside->waiting));
    for (struct reader next = left; left.left > 0; left = next) {
        uint8_t name[NAME_SIZE];
        uint64_t sequence;
        struct store_batch batch;
        replica_begin_batch(&batch, name_of(aside->next, name), reader_bytes(&next), NULL);
        CHECK(!next.failed);
        if (replica_store_write(node, &batch, &sequence) != STORE_OK)
            break;
        aside->next++;
        set_aside_save(node);
    }
    if (left.left == aside->waiting.size)
        return;
    struct buffer rest = {0};
    buffer_append(&rest, reader_take(&left, left.left));
    buffer_deinit(&aside->waiting);
    aside->waiting = rest;
}

enum store_status set_aside_get(struct node *node, uint64_t number, struct bytes *entry) {
    uint8_t name[NAME_SIZE];
    enum store_status status =
        store_get(node->store, name_of(number, name), number_of_pool(NUMBER_SET_ASIDE, 0, 0), entry,
                  node->effects);
    return replica_take_older(status, *entry);
}

/* Returns the milliseconds until the next look. An entry that the disk has lost counts as old. */
static uint64_t remove_oldest(struct node *node, struct set_aside *aside) {
    struct bytes entry = {0};
    enum store_status status = set_aside_get(node, aside->first, &entry);
    if (status != STORE_OK && status != STORE_ABSENT)
        return RETRY_MILLISECONDS;
    struct reader reader = reader_of(entry);
    uint64_t due = reader_u64(&reader) + node->config.set_aside_for.nanoseconds / 1000000, sequence;
    if (due > node->wall.milliseconds)
        return min_u64(due - node->wall.milliseconds, LOOK_MILLISECONDS_MAX);
    uint8_t name[NAME_SIZE];
    struct store_batch batch = {.count = 1};
    batch.entries[0] = (struct store_entry){.key = name_of(aside->first, name), .removed = true};
    if (replica_store_collect(node, &batch, &sequence) != STORE_OK)
        return RETRY_MILLISECONDS;
    aside->bytes -= min_u64(aside->bytes, entry.size);
    if (++aside->first == aside->next)
        aside->bytes = aside->waiting.size;
    set_aside_save(node);
    return 0;
}

void set_aside_continue(struct node *node) {
    struct set_aside *aside = &node->replica->set_aside;
    if (node->phase == NODE_SERVING && aside->first < aside->next)
        look_after(node, remove_oldest(node, aside));
    else if (node->phase == NODE_RECOVERING || aside->waiting.size > 0)
        look_after(node, RETRY_MILLISECONDS);
}
