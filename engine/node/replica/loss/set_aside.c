#include "engine/node/replica/loss/set_aside.h"

#include "engine/base/mark.h"
#include "engine/base/min_max.h"
#include "engine/data/entry_key.h"
#include "engine/data/object/revision.h"
#include "engine/node/core/core.h"
#include "engine/node/core/narration.h"
#include "engine/node/peers/peers.h"
#include "engine/node/replica/replica_state.h"
#include "engine/redis/glob.h"

enum { NAME_SIZE = 10, RETRY_MILLISECONDS = 10, LOOK_MILLISECONDS_MAX = 60000 };
enum { CLOCK_LOOK_MILLISECONDS = 1000 }; /* while a wrong clock may have made an entry due */
enum { FILTER_BYTES_MAX = 1 << 20 };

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

static void keep(struct node *node, struct bytes key, const struct object *object, uint64_t limit) {
    struct set_aside *aside = &node->replica->set_aside;
    struct buffer entry = {0};
    buffer_put_u64(&entry, node->wall.milliseconds);
    buffer_put_bytes(&entry, key);
    object_encode(object, &entry);
    if (entry.size > STORE_VALUE_MAX || aside->bytes + entry.size > limit) {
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

void set_aside_if_overruled(struct node *node, struct bytes key, const struct object *object,
                            const struct object *other, struct timestamp known) {
    if (expiry_would_drop_live(node, object, other, known))
        keep(node, key, object, node->config.set_aside_bytes_max);
}

static bool is_outvoted(const struct object *object, const struct object *other) {
    struct timestamp none = {0};
    return object_live_count(object) > 0 &&
           timestamp_is_later(object_latest(other), object_latest(object)) &&
           timestamp_is_later(revision_of(object, none), revision_of(other, none));
}

void set_aside_if_outvoted(struct node *node, struct bytes key, const struct object *own,
                           const struct object *other) {
    if (is_outvoted(own, other))
        keep(node, key, own, node->config.set_aside_bytes_max);
}

/* While the store takes no entry, further values wait where they are, and not in memory. */
static void keep_last_copy(struct node *node, struct bytes key, const struct object *object) {
    struct set_aside *aside = &node->replica->set_aside;
    uint64_t digest = object_digest(object, key);
    if (aside->waiting.size > 0 || aside->last_copy == digest)
        return;
    aside->last_copy = digest;
    keep(node, key, object, node->config.set_aside_bytes_max == 0 ? 0 : UINT64_MAX);
}

bool set_aside_hint(struct node *node, const struct placement *place, struct bytes key,
                    const struct object *hint, const struct object *own) {
    if (!expiry_would_drop_live(node, hint, own, horizon_known(node, place)) &&
        !(keyspace_is_ever_linearizable(place->keyspace) && is_outvoted(hint, own)))
        return false;
    keep_last_copy(node, key, hint);
    return node->replica->set_aside.waiting.size > 0;
}

enum store_status set_aside_leftover(struct node *node, struct bytes key, struct bytes encoded) {
    const struct buffer *waiting = &node->replica->set_aside.waiting;
    struct object object;
    if (waiting->size > 0)
        return STORE_BUSY;
    if (object_decode(encoded, &object) && object_live_count(&object) > 0)
        keep_last_copy(node, key, &object);
    set_aside_store(node);
    return waiting->size > 0 ? STORE_BUSY : STORE_OK;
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

/* --- dropping --------------------------------------------------------------------------------- */

void set_aside_add_filter(struct node *node, struct bytes filter) {
    struct set_aside *aside = &node->replica->set_aside;
    if (aside->first == aside->next || aside->filters.size > FILTER_BYTES_MAX)
        return;
    buffer_put_bytes(&aside->filters, filter);
    aside->filter_until = aside->next;
    look_after(node, 0);
}

static void drop(struct node *node, bool is_flush, uint32_t databases, struct bytes patterns) {
    struct buffer filter = {0};
    buffer_put_u8(&filter, is_flush);
    buffer_put_u32(&filter, databases);
    buffer_append(&filter, patterns);
    set_aside_add_filter(node, buffer_bytes(&filter));
    for (uint32_t member = 0; is_flush && members_next(node, &member); member++) {
        struct peer_message message = {.kind = PEER_DROP_ASIDE, .payload = buffer_bytes(&filter)};
        if (!is_self(node, member) && peer_is_usable(node, member))
            (void)peer_send(node, member, &message);
    }
    buffer_deinit(&filter);
}

void set_aside_drop(struct node *node, struct bytes patterns) {
    drop(node, false, DATABASES_ALL, patterns);
}

void set_aside_flush(struct node *node, uint32_t databases, struct bytes patterns) {
    drop(node, true, databases, patterns);
}

static bool is_filtered(const struct node *node, struct key_name key) {
    bool is = false;
    for (struct reader all = reader_of(buffer_bytes(&node->replica->set_aside.filters));
         !is && all.left > 0;) {
        struct reader filter = reader_of(reader_bytes(&all));
        bool survives =
            reader_u8(&filter) != 0 && node_keyspace_at(node, key_scope_of(key))->survives_flush;
        bool applies = databases_have(reader_u32(&filter), key.database) && !survives;
        while (applies && !is && filter.left > 0 && !filter.failed)
            is = glob_matches(reader_bytes(&filter), key.name, false);
    }
    return is;
}

/* The queue has no gaps, so an entry that the filters spare goes to its end. */
static bool take_oldest(struct node *node, struct set_aside *aside, struct bytes entry,
                        bool stays) {
    uint8_t names[2][NAME_SIZE];
    uint64_t sequence;
    struct buffer copy = {0};
    struct store_batch batch = {.count = 1U + stays};
    buffer_append(&copy, entry);
    batch.entries[0] =
        (struct store_entry){.key = name_of(aside->first, names[0]), .removed = true};
    batch.entries[1] =
        (struct store_entry){.key = name_of(aside->next, names[1]), .value = buffer_bytes(&copy)};
    /* A crash between the two writes must not hide the entry, so the record goes first. */
    aside->next += stays;
    set_aside_save(node);
    bool is_taken = replica_store_collect(node, &batch, &sequence) == STORE_OK;
    buffer_deinit(&copy);
    aside->next -= stays && !is_taken;
    if (!is_taken)
        return false;
    aside->bytes -= stays ? 0 : min_u64(aside->bytes, entry.size);
    if (++aside->first == aside->next)
        aside->bytes = aside->waiting.size;
    if (aside->first >= aside->filter_until)
        buffer_deinit(&aside->filters);
    set_aside_save(node);
    return true;
}

/* Returns the milliseconds until the next look. An entry that the disk has lost counts as old. */
static uint64_t remove_oldest(struct node *node, struct set_aside *aside) {
    struct bytes entry = {0};
    enum store_status status = set_aside_get(node, aside->first, &entry);
    if (status != STORE_OK && status != STORE_ABSENT)
        return RETRY_MILLISECONDS;
    struct reader reader = reader_of(entry);
    uint64_t due = reader_u64(&reader) + node->config.set_aside_for.nanoseconds / 1000000;
    struct bytes key = reader_bytes(&reader);
    bool is_due = due <= node->wall.milliseconds;
    bool is_clock_checked = node->takes_clients && !lone_clock_is_doubted(node);
    bool is_young = !(is_due && is_clock_checked) && !reader.failed;
    if (is_young && aside->filters.size == 0)
        return is_due ? CLOCK_LOOK_MILLISECONDS
                      : min_u64(due - node->wall.milliseconds, LOOK_MILLISECONDS_MAX);
    bool stays = is_young && !is_filtered(node, full_key_split(key));
    return take_oldest(node, aside, entry, stays) ? 0 : RETRY_MILLISECONDS;
}

void set_aside_continue(struct node *node) {
    struct set_aside *aside = &node->replica->set_aside;
    if (node->phase == NODE_SERVING && aside->first < aside->next)
        look_after(node, remove_oldest(node, aside));
    else if (node->phase == NODE_RECOVERING || aside->waiting.size > 0)
        look_after(node, RETRY_MILLISECONDS);
}
