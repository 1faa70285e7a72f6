/* The walk over the index of deadlines, and what it does with each object. */
#include "engine/node/replica/gc/expiry.h"

#include "engine/base/mark.h"
#include "engine/data/entry_key.h"
#include "engine/data/object/object_shed.h"
#include "engine/node/core/core.h"
#include "engine/node/replica/replica_state.h"

static void leave(struct expiry *expiry, uint64_t due) {
    expiry->first_left = due < expiry->first_left ? due : expiry->first_left;
}

/* --- one entry -------------------------------------------------------------------------------- */

/* The cluster's cutoff, or the partition's. False when the entry is due by neither. */
static bool find_cutoff(const struct node *node, const struct placement *place, uint64_t due,
                        struct expiry_cutoff *cutoff) {
    *cutoff = node->replica->expiry.passed;
    if (due >= cutoff->wall.milliseconds || !expiry_knows(node, cutoff))
        *cutoff = (struct expiry_cutoff){0};
    struct timestamp reached = partition_horizon_of(node, place);
    if (timestamp_is_later(reached, cutoff->noted_at)) {
        struct wall_time wall =
            node->replica->partition_horizon.partitions[place->partition].known.wall;
        if (due < wall.milliseconds)
            *cutoff = (struct expiry_cutoff){.wall = wall, .noted_at = reached};
    }
    return cutoff->wall.milliseconds != 0;
}

static void leave_entry(struct node *node, const struct placement *place, uint64_t due) {
    leave(&node->replica->expiry, due);
    expiry_leave_to_partition(node, place->partition, due);
}

/* What an expired generation hides is older than it, and goes with it. False if none has gone. */
static bool drop_expired(const struct expiry_cutoff *cutoff, struct object *object) {
    uint32_t kept = 0;
    bool has_dropped = false;
    for (uint32_t i = 0; i < object->sibling_count; i++) {
        const struct sibling *sibling = &object->siblings[i];
        if (object_is_forgettable(sibling, cutoff->noted_at))
            continue;
        if (expiry_cutoff_covers(cutoff, sibling))
            has_dropped = true;
        else
            object->siblings[kept++] = *sibling;
    }
    object->sibling_count = kept;
    return has_dropped;
}

static enum store_status remove_stale_entry(struct node *node, struct bytes name) {
    struct store_batch batch = {.count = 1};
    batch.entries[0] = (struct store_entry){.key = name, .removed = true};
    uint64_t sequence;
    MARK(node, EXPIRY_ENTRY_STALE);
    return replica_store_collect(node, &batch, &sequence);
}

/* Stores what is left of an object, which borrows from the store until it is encoded. */
static enum store_status store_rest(struct node *node, const struct entry_key *entry,
                                    const struct expiry_cutoff *cutoff, const struct object *rest,
                                    uint64_t digest_before) {
    struct expiry *expiry = &node->replica->expiry;
    struct placement place = placement_of(node, entry->key);
    struct buffer encoded = {0};
    if (rest->sibling_count > 0)
        object_encode(rest, &encoded);
    bool is_key_gone = object_live_count(rest) == 0;
    struct store_batch batch = {.count = 1, .has_tally = true};
    batch.entries[0] =
        (struct store_entry){.key = replica_entry(node->replica, &place, 0, entry->key),
                             .value = buffer_bytes(&encoded),
                             .removed = rest->sibling_count == 0};
    batch.tally = (struct tally_change){.tally = tally_of(node, &place),
                                        .digest = digest_before ^ object_digest(rest, entry->key),
                                        .count = -(int64_t)is_key_gone};
    expiry_index(node, &place, entry->key, entry->at, rest, &batch);
    if (expiry_due(rest) == entry->at)
        leave_entry(node, &place, entry->at);
    horizon_check_removal(node, &place, cutoff->noted_at);
    /* From now on only what the node knows keeps out the values that the generation hid. */
    enum store_status status = replica_save_watermark(node, cutoff->noted_at);
    uint64_t sequence;
    if (status == STORE_OK)
        status = replica_store_collect(node, &batch, &sequence);
    if (status == STORE_OK) {
        MARK(node, EXPIRED_REMOVED, .key = entry->key, .number = cutoff->wall.milliseconds,
             .other = cutoff->noted_at.value);
        MARK_IF(node, !is_key_gone, EXPIRED_REMOVED_BESIDE_VALUE);
        expiry->removed += is_key_gone;
    }
    buffer_deinit(&encoded);
    return status;
}

/* The digest stays, and with it the Merkle leaf. What is in quarantine may be an older value. */
static enum store_status shed_values(struct node *node, struct bytes key, uint64_t waiter) {
    struct placement place = placement_of(node, key);
    struct bytes found = {0};
    enum store_status status = replica_find(node, &place, 0, key, waiter, &found);
    if (status != STORE_OK)
        return status == STORE_ABSENT || status == STORE_CORRUPT ? STORE_OK : status;
    struct object object;
    struct buffer shed = {0};
    if (!object_decode(found, &object) || !object_encode_shed(&object, gc_sheds_until(node), &shed))
        return STORE_OK;
    struct store_batch batch = {.count = 1};
    batch.entries[0] = (struct store_entry){.key = replica_entry(node->replica, &place, 0, key),
                                            .value = buffer_bytes(&shed)};
    uint64_t sequence;
    status = replica_store_collect(node, &batch, &sequence);
    if (status == STORE_OK) {
        MARK(node, EXPIRED_VALUE_SHED, .key = key);
        store_note_deleted(node->store, key.size + found.size);
        node->replica->expiry.shed++;
    }
    buffer_deinit(&shed);
    return status;
}

/* The object may have changed since the entry was read, so only the object counts. */
static enum store_status visit_entry(struct node *node, struct bytes name, uint64_t waiter) {
    struct entry_key entry;
    if (!entry_key_decode(name, &entry))
        return remove_stale_entry(node, name);
    if (node->replica->expiry.purpose == EXPIRY_SHEDS)
        return shed_values(node, entry.key, waiter);
    struct placement place = placement_of(node, entry.key);
    struct expiry_cutoff cutoff;
    if (!find_cutoff(node, &place, entry.at, &cutoff)) {
        leave_entry(node, &place, entry.at);
        return STORE_OK;
    }
    struct bytes found = {0};
    enum store_status status = replica_get_to_collect(node, &place, entry.key, waiter, &found);
    if (status != STORE_OK && status != STORE_ABSENT)
        return status == STORE_CORRUPT ? STORE_OK : status;
    struct object object;
    if (status == STORE_ABSENT || !object_decode(found, &object) || expiry_due(&object) != entry.at)
        return remove_stale_entry(node, name);
    uint64_t digest = object_digest(&object, entry.key);
    if (drop_expired(&cutoff, &object))
        return store_rest(node, &entry, &cutoff, &object, digest);
    MARK(node, EXPIRED_CHANGED_SINCE_CUTOFF);
    leave_entry(node, &place, entry.at);
    return STORE_OK;
}

/* --- the walk --------------------------------------------------------------------------------- */

static bool is_due(struct node *node, uint64_t at) {
    const struct expiry *expiry = &node->replica->expiry;
    if (expiry->purpose == EXPIRY_SHEDS)
        return !expiry->has_new_cutoff && at < gc_sheds_until(node).milliseconds;
    return expiry->purpose == EXPIRY_REMOVES &&
           ((at < expiry->passed.wall.milliseconds && expiry_knows(node, &expiry->passed)) ||
            at < node->replica->partition_horizon.most.wall.milliseconds);
}

void expiry_init(struct node *node) {
    struct index_rules rules = {
        .space = ENTRY_DEADLINE, .group = GROUP_EXPIRY, .is_due = is_due, .visit = visit_entry};
    index_walk_init(&node->replica->expiry.walk, rules, TASK_EXPIRY);
    node->replica->expiry.revisit_from = UINT64_MAX;
}

static void begin_walk(struct node *node) {
    struct expiry *expiry = &node->replica->expiry;
    /* Before the first entry the store has only markers of removed ones to pass over. */
    uint64_t from = expiry->first_due;
    uint64_t unshed = from > expiry->shed_until ? from : expiry->shed_until;
    /* Under load there is always more to shed, so it takes turns with single partitions. */
    bool gives_way = expiry->purpose == EXPIRY_SHEDS && expiry->revisit_from != UINT64_MAX;
    bool sheds = from != 0 && unshed < gc_sheds_until(node).milliseconds && !gives_way;
    expiry->purpose = expiry->has_new_cutoff ? EXPIRY_REMOVES : sheds ? EXPIRY_SHEDS : EXPIRY_LOOKS;
    expiry->has_new_cutoff = false;
    expiry->first_left = UINT64_MAX;
    if (expiry->purpose == EXPIRY_SHEDS) {
        leave(expiry, from);
        from = unshed;
        expiry->shed_until = UINT64_MAX;
    } else if (expiry->purpose == EXPIRY_LOOKS && expiry->revisit_from != UINT64_MAX) {
        /* Earlier entries are of partitions that wait, and a long outage leaves many. */
        expiry->purpose = EXPIRY_REMOVES;
        if (expiry->revisit_from > from) {
            leave(expiry, from);
            from = expiry->revisit_from;
        }
    }
    if (expiry->purpose == EXPIRY_REMOVES)
        expiry->revisit_from = UINT64_MAX;
    index_walk_rewind(&expiry->walk, from);
    index_walk_resume(node, &expiry->walk);
}

void expiry_continue(struct node *node) {
    struct expiry *expiry = &node->replica->expiry;
    if (!expiry->walk.is_running)
        return;
    bool has_ended = index_walk_slice(node, &expiry->walk);
    /* After every slice, so that the lag shrinks while a long walk goes on. */
    uint64_t earliest = index_walk_earliest(&expiry->walk);
    expiry->first_due = earliest < expiry->first_left ? earliest : expiry->first_left;
    if (has_ended && expiry->purpose == EXPIRY_SHEDS && earliest < expiry->shed_until)
        expiry->shed_until = earliest;
    if (has_ended)
        expiry_note_cutoff(node);
}

bool expiry_is_removing(const struct expiry *expiry) {
    bool walks = expiry->walk.is_running && expiry->purpose == EXPIRY_REMOVES;
    return expiry->first_due < expiry->passed.wall.milliseconds &&
           (walks || expiry->has_new_cutoff);
}

void expiry_start(struct node *node) {
    struct expiry *expiry = &node->replica->expiry;
    if (expiry->first_due != 0 || expiry->walk.is_running)
        return; /* it has served before, under another incarnation */
    if (store_was_born(node->store))
        expiry->first_due = UINT64_MAX;
    else
        begin_walk(node);
}

void expiry_on_watermark(struct node *node) {
    const struct expiry *expiry = &node->replica->expiry;
    expiry_advance_cutoff(node);
    /* Without a new cutoff the walk only looks whether the first entry is still there. */
    if (!expiry->walk.is_running && expiry->first_due < node->wall.milliseconds)
        begin_walk(node);
}
