#include "harness/judge/ledger.h"

#include "engine/base/hash.h"
#include "engine/data/object/revision.h"
#include "engine/data/slot.h"
#include "harness/base/sparse_array.h"
#include "harness/judge/ledger/updates.h"
#include "harness/judge/record/key_promises.h"
#include "harness/judge/record/written_value.h"

/* --- keys ------------------------------------------------------------------------------------- */

struct ledger *ledger_create(struct history *history) {
    struct ledger *ledger = memory_allocate_zeroed(1, sizeof *ledger);
    const struct scenario_cluster *cluster = &history->scenario->cluster;
    uint32_t partitions = cluster->node.partition_count;
    *ledger = (struct ledger){
        .history = history,
        .node_count = cluster->node_count,
        .partition_count = partitions,
        .nodes = memory_allocate_zeroed(cluster->node_count, sizeof *ledger->nodes),
        .names = memory_allocate_zeroed(1, sizeof *ledger->names),
        .keys = sparse_array_create(history->key_count, sizeof *ledger->keys),
        .first_keys = memory_allocate_zeroed(partitions, sizeof *ledger->first_keys),
        .last_changed = memory_allocate_zeroed(partitions, sizeof *ledger->last_changed)};
    for (uint32_t i = 0; i < ledger->node_count; i++)
        ledger->nodes[i].sums = memory_allocate_zeroed(partitions, sizeof(uint64_t));
    return ledger;
}

/* The names are a cache, so a reader of the ledger may fill it. */
__attribute__((noinline)) static void name_key(const struct ledger *ledger, uint32_t number) {
    struct ledger_key *key = &ledger->keys[number];
    struct buffer name = {0};
    history_full_key(ledger->history, number, &name);
    key->name = arena_copy(&ledger->names->memory, buffer_bytes(&name));
    key->partition = partition_of_slot(slot_of_key(key->name), ledger->partition_count);
    id_map_put(&ledger->names->keys, hash64(key->name), key);
    buffer_clear(&name);
    history_key_text(ledger->history, number, &name);
    key->text = arena_copy(&ledger->names->memory, buffer_bytes(&name));
    buffer_deinit(&name);
}

const struct ledger_key *ledger_named_key(const struct ledger *ledger, uint32_t number) {
    if (ledger->keys[number].name.size == 0)
        name_key(ledger, number);
    return &ledger->keys[number];
}

static void copy_deinit(struct copy *copy) {
    LIST_DEINIT(&copy->vector);
    LIST_DEINIT(&copy->gaps);
    LIST_DEINIT(&copy->siblings);
}

void ledger_destroy(struct ledger *ledger) {
    for (uint32_t i = 0; i < ledger->history->key_count; i++) {
        struct ledger_key *key = &ledger->keys[i];
        if (key->name.size == 0)
            continue;
        for (uint32_t j = 0; j < key->copies.count; j++)
            copy_deinit(&key->copies.items[j]);
        LIST_DEINIT(&key->copies);
        LIST_DEINIT(&key->open);
        LIST_DEINIT(&key->changes);
        LIST_DEINIT(&key->unrepaired);
        LIST_DEINIT(&key->hidden);
        LIST_DEINIT(&key->collected);
        LIST_DEINIT(&key->under_way);
    }
    for (uint32_t i = 0; i < ledger->node_count; i++) {
        LIST_DEINIT(&ledger->nodes[i].unsynced);
        memory_release(ledger->nodes[i].sums);
    }
    LIST_DEINIT(&ledger->scratch);
    LIST_DEINIT(&ledger->remembered);
    id_map_deinit(&ledger->names->keys);
    arena_deinit(&ledger->names->memory);
    memory_release(ledger->names);
    id_map_deinit(&ledger->versions);
    arena_deinit(&ledger->memory);
    memory_release(ledger->nodes);
    sparse_array_destroy(ledger->keys);
    memory_release(ledger->first_keys);
    memory_release(ledger->last_changed);
    memory_release(ledger);
}

bool ledger_find_key(const struct ledger *ledger, struct bytes name, uint32_t *key) {
    const struct ledger_key *known = id_map_get(&ledger->names->keys, hash64(name));
    struct named found = known != NULL ? named((uint32_t)(known - ledger->keys))
                                       : history_find_key(ledger->history, name);
    *key = found.id;
    return found.is_named && !history_is_untouched(ledger->history, found.id) &&
           bytes_equal(ledger_named_key(ledger, found.id)->name, name);
}

/* A key is listed in its partition from its first version on. */
static void list_key(struct ledger *ledger, uint32_t number) {
    struct ledger_key *key = &ledger->keys[number];
    key->next = ledger->first_keys[key->partition];
    ledger->first_keys[key->partition] = number + 1;
}

/* A copy of the key has changed. That makes it the last changed key of its partition. */
static void touch_key(struct ledger *ledger, uint32_t number) {
    struct ledger_key *key = &ledger->keys[number];
    uint32_t *last = &ledger->last_changed[key->partition];
    if (key->newest == NULL)
        return;
    if (ledger->history->updates != NULL)
        generations_stir(&ledger->history->updates->generations, number);
    key->change = ++ledger->change_count;
    if (*last == number + 1)
        return;
    if (key->changed_after != 0)
        ledger->keys[key->changed_after - 1].changed_before = key->changed_before;
    if (key->changed_before != 0)
        ledger->keys[key->changed_before - 1].changed_after = key->changed_after;
    if (*last != 0)
        ledger->keys[*last - 1].changed_after = number + 1;
    key->changed_before = *last;
    key->changed_after = 0;
    *last = number + 1;
}

/* --- versions --------------------------------------------------------------------------------- */

static uint64_t hash_of(uint32_t key, struct dot dot) {
    return hash_mix(hash_mix(dot.actor, dot.counter), key);
}

struct version *ledger_version(const struct ledger *ledger, uint32_t key, struct dot dot) {
    return id_map_get(&ledger->versions, hash_of(key, dot));
}

struct node_set version_nodes(const struct version *version, enum trace trace) {
    struct node_set nodes = {0};
    for (uint32_t node = 0; node < version->node_count; node++) {
        if ((version->traces[node] & trace) != 0)
            node_set_add(&nodes, node);
    }
    return nodes;
}

/* The one race that the guarantees leave open: a reader may have superseded only the first copy. */
void ledger_note_repeat(struct history *history, uint32_t id) {
    if (id == 0 || id >= history->write_count)
        return;
    struct write_record *write = &history->writes[id];
    bool is_strict = promises_order_until(history, write->key) == UINT64_MAX &&
                     2U * write->copies > promises_least_keyspace(history, write->key).n;
    write->is_repeated = !is_strict && history->keys[write->key].has_blind_write;
}

/* A value that is minted again with another timestamp is a repeated write, or a ballot has stored
 * it with another deadline. */
static void look_for_repeat(struct history *history, const struct version *version,
                            bool is_of_ballot) {
    for (const struct version *older = version->older;
         older != NULL && older->minted_at >= history->writes[version->write].begun;
         older = older->older) {
        if (older->write != version->write || older->at.value == version->at.value)
            continue;
        ledger_note_repeat(history, version->write);
        struct write_record *write = &history->writes[version->write];
        if (!is_of_ballot)
            continue;
        write->rewritten_from = write->is_rewritten ? write->rewritten_from : version->minted_at;
        write->rewritten_at = version->minted_at;
        write->is_rewritten = true;
    }
}

static struct version *add_version(struct ledger *ledger, const struct stored *stored,
                                   const struct sibling *sibling, struct instant now) {
    struct ledger_key *key = &ledger->keys[stored->key];
    const struct history *history = ledger->history;
    struct version *version = arena_allocate(&ledger->memory, sizeof *version + ledger->node_count);
    bool deletes = (sibling->flags & SIBLING_TOMBSTONE) != 0;
    uint32_t write = deletes ? history_guess_delete(history, stored->key, stored->node)
                             : written_value_claimed_id(written_value_within(sibling->value));
    write = history_write_of(history, write);
    *version = (struct version){.dot = sibling->dot,
                                .at = sibling->at,
                                .minted_at = now.nanoseconds,
                                .older = key->newest,
                                .key = stored->key,
                                .number = key->newest == NULL ? 0 : key->newest->number + 1,
                                .write = write < history->write_count ? write : 0,
                                .minter = stored->node,
                                .deletes = deletes,
                                .node_count = (uint16_t)ledger->node_count};
    memset(version->traces, 0, version->node_count);
    if (key->newest == NULL)
        list_key(ledger, stored->key);
    key->newest = version;
    if (deletes)
        key->buried_at = now.nanoseconds;
    /* NOLINTNEXTLINE(bugprone-sizeof-expression): the items are pointers. */
    *LIST_ADD(&key->open) = version;
    id_map_put(&ledger->versions, hash_of(stored->key, sibling->dot), version);
    if (!deletes && version->write != 0)
        look_for_repeat(ledger->history, version,
                        sibling_has_revision(sibling) &&
                            history->keys[stored->key].spelling != SPELLING_COMMANDS);
    ledger_note_change(ledger, version, NULL);
    return version;
}

bool ledger_is_current(const struct ledger *ledger, const struct version *version) {
    const struct ledger_key *key = &ledger->keys[version->key];
    return !version->is_superseded && !version->is_removed &&
           (timestamp_is_later(version->at, key->reach) || version == key->reach_of);
}

/* --- copies ----------------------------------------------------------------------------------- */

static struct copy *find_copy(const struct ledger_key *key, uint32_t node, uint32_t target) {
    for (uint32_t i = 0; i < key->copies.count; i++) {
        if (key->copies.items[i].node == node && key->copies.items[i].target == target)
            return &key->copies.items[i];
    }
    return NULL;
}

const struct copy *ledger_copy(const struct ledger *ledger, uint32_t key, uint32_t node,
                               uint32_t target) {
    return find_copy(&ledger->keys[key], node, target);
}

const struct held_sibling *copy_sibling(const struct copy *copy, const struct version *version) {
    for (uint32_t i = 0; copy != NULL && i < copy->siblings.count; i++) {
        if (copy->siblings.items[i].version == version)
            return &copy->siblings.items[i];
    }
    return NULL;
}

/* Gaps in the vector are ignored, which errs towards knowing. */
static bool covers(const struct copy *copy, struct dot dot) {
    for (uint32_t i = 0; i < copy->vector.count; i++) {
        if (copy->vector.items[i].actor == dot.actor)
            return copy->vector.items[i].counter >= dot.counter;
    }
    return false;
}

bool copy_knows(const struct copy *copy, const struct held_sibling *sibling) {
    return copy != NULL &&
           (covers(copy, sibling->version->dot) || !timestamp_is_later(sibling->at, copy->reach));
}

bool copy_lacks(const struct copy *copy, const struct held_sibling *sibling) {
    return copy == NULL || (!copy->is_doubtful && !copy_knows(copy, sibling));
}

bool copy_has_heard_of(const struct copy *copy, const struct version *version) {
    struct dot dot = version->dot;
    bool is_covered = covers(copy, dot);
    for (uint32_t i = 0; i < copy->gaps.count; i++) {
        const struct dots *gap = &copy->gaps.items[i];
        is_covered &=
            gap->actor != dot.actor || dot.counter < gap->first || dot.counter > gap->last;
    }
    return is_covered || !timestamp_is_later(version->at, copy->reach);
}

/* Adds the copy to its node's sums, or takes it out again. */
static void toggle_sum(struct ledger *ledger, const struct ledger_key *key,
                       const struct copy *copy) {
    for (uint32_t i = 0; copy->target == AS_DATA && i < copy->siblings.count; i++) {
        const struct version *version = copy->siblings.items[i].version;
        ledger->nodes[copy->node].sums[key->partition] ^= hash_mix(version->key, version->number);
    }
}

static void note_reached(struct ledger *ledger, const struct stored *stored,
                         struct version *version) {
    bool is_hint = stored->target != AS_DATA;
    if (version_has(version, stored->node, is_hint ? HINT_STORED : DATA_STORED))
        return;
    version_note(version, stored->node, is_hint ? HINT_STORED : DATA_STORED);
    *LIST_ADD(&ledger->nodes[stored->node].unsynced) =
        (struct unsynced){.sequence = stored->sequence, .version = version, .is_hint = is_hint};
}

/* What the copy covers and does not hold has reached the node as well, and is superseded. */
static void note_covered(struct ledger *ledger, const struct stored *stored,
                         const struct copy *copy) {
    struct ledger_key *key = &ledger->keys[stored->key];
    struct version *recent = key->newest;
    for (uint32_t i = 0; recent != NULL && i < LEDGER_RECENT; i++, recent = recent->older) {
        if (recent->promised_copies == 0 && covers(copy, recent->dot))
            note_reached(ledger, stored, recent);
    }
    uint32_t kept = 0;
    for (uint32_t i = 0; i < key->open.count; i++) {
        struct version *version = key->open.items[i];
        version->is_superseded = copy_sibling(copy, version) == NULL && covers(copy, version->dot);
        if (!version->is_superseded)
            key->open.items[kept++] = version;
    }
    key->open.count = kept;
}

/* Fills ledger->scratch with the object's siblings. Returns a new version among them. */
static struct version *read_siblings(struct ledger *ledger, const struct stored *stored,
                                     const struct copy *before, const struct object *object,
                                     struct instant now) {
    struct version *minted = NULL;
    ledger->scratch.count = 0;
    for (uint32_t i = 0; i < object->sibling_count; i++) {
        const struct sibling *sibling = &object->siblings[i];
        struct version *version = ledger_version(ledger, stored->key, sibling->dot);
        if (version == NULL)
            version = minted = add_version(ledger, stored, sibling, now);
        if (sibling->at.value != version->at.value && stored->sequence != 0)
            history_fail(ledger->history,
                         VIOLATION(ORACLE_WRITE_ORDER, now, .writes = {version->write}),
                         "a stored timestamp of write #%u has changed", version->write);
        const struct held_sibling *held = copy_sibling(before, version);
        /* A copy that was doubtful may have lacked it until now. */
        bool stays = held != NULL && !before->is_doubtful && held->at.value == sibling->at.value;
        /* What a start finds is not safe before the new process says so of anything. */
        uint64_t sequence = stored->sequence == 0 ? 1 : stays ? held->sequence : stored->sequence;
        uint64_t since = stays ? held->since : now.nanoseconds;
        *LIST_ADD(&ledger->scratch) = (struct held_sibling){.version = version,
                                                            .at = sibling->at,
                                                            .since = since,
                                                            .sequence = sequence,
                                                            .value_size = sibling->value.size};
        if (stored->target == AS_DATA && !version->deletes && version->write != 0 &&
            !version_has(version, stored->node, DATA_STORED))
            ledger_note_arrival(ledger, version->write, stored->node, now.nanoseconds);
        note_reached(ledger, stored, version);
    }
    return minted;
}

static void note_reach(struct ledger *ledger, struct ledger_key *key, struct copy *copy,
                       const struct object *object) {
    copy->reach = (struct timestamp){0};
    for (uint32_t i = 0; i < object->sibling_count; i++) {
        struct timestamp reach = sibling_reach(&object->siblings[i]);
        if (timestamp_is_later(reach, copy->reach))
            copy->reach = reach;
        if (timestamp_is_later(reach, key->reach)) {
            key->reach = reach;
            key->reach_of = ledger->scratch.items[i].version;
        } else if (reach.value == key->reach.value &&
                   key->reach_of != ledger->scratch.items[i].version) {
            key->reach_of = NULL;
        }
    }
}

static struct copy *claim_copy(struct ledger *ledger, uint32_t key, uint32_t node,
                               uint32_t target) {
    struct copy *copy = find_copy(ledger_named_key(ledger, key), node, target);
    if (copy != NULL)
        return copy;
    copy = LIST_ADD(&ledger->keys[key].copies);
    *copy = (struct copy){.node = node, .target = target};
    if (target != AS_DATA && ledger->nodes[node].hint_count++ == 0)
        ledger->nodes[node].oldest_hint.value = UINT64_MAX;
    return copy;
}

static void note_hint_age(struct ledger_node *node, const struct copy *copy) {
    for (uint32_t i = 0; copy->target != AS_DATA && i < copy->siblings.count; i++)
        node->oldest_hint = timestamp_earlier(node->oldest_hint, copy->siblings.items[i].at);
}

struct version *ledger_store(struct ledger *ledger, const struct stored *stored,
                             const struct object *object, struct instant now) {
    struct ledger_key *key = &ledger->keys[stored->key];
    struct copy *copy = claim_copy(ledger, stored->key, stored->node, stored->target);
    struct version *minted = read_siblings(ledger, stored, copy, object, now);
    toggle_sum(ledger, key, copy);
    copy->siblings.count = copy->vector.count = copy->gaps.count = 0;
    copy->sequence = stored->sequence == 0 ? 1 : stored->sequence;
    copy->size = stored->size;
    copy->digest = stored->digest;
    copy->stored_at = now.nanoseconds;
    copy->is_doubtful = copy->is_unread = false;
    for (uint32_t i = 0; i < ledger->scratch.count; i++)
        *LIST_ADD(&copy->siblings) = ledger->scratch.items[i];
    for (uint32_t i = 0; i < object->vector.count; i++)
        *LIST_ADD(&copy->vector) = object->vector.dots[i];
    for (uint32_t i = 0; i < object->vector.gap_count; i++)
        *LIST_ADD(&copy->gaps) = object->vector.gaps[i];
    toggle_sum(ledger, key, copy);
    note_reach(ledger, key, copy, object);
    note_covered(ledger, stored, copy);
    note_hint_age(&ledger->nodes[stored->node], copy);
    touch_key(ledger, stored->key);
    return minted;
}

void ledger_remove(struct ledger *ledger, uint32_t number, uint32_t node, uint32_t target) {
    struct ledger_key *key = &ledger->keys[number];
    struct copy *copy = find_copy(key, node, target);
    if (copy == NULL)
        return;
    ledger->nodes[node].hint_count -= target != AS_DATA;
    toggle_sum(ledger, key, copy);
    copy_deinit(copy);
    *copy = key->copies.items[--key->copies.count];
    touch_key(ledger, number);
}

/* --- disks ------------------------------------------------------------------------------------ */

void ledger_doubt(struct ledger *ledger, uint32_t key, uint32_t node, uint32_t target) {
    struct copy *copy = claim_copy(ledger, key, node, target);
    copy->is_doubtful = true;
    copy->is_intact = false;
    touch_key(ledger, key);
}

void ledger_note_intact(struct ledger *ledger, uint32_t key, uint32_t node, uint32_t target) {
    claim_copy(ledger, key, node, target)->is_intact = true;
}

void ledger_end_doubt(struct ledger *ledger, uint32_t key, uint32_t node, uint32_t target) {
    claim_copy(ledger, key, node, target)->is_doubtful = false;
    touch_key(ledger, key);
}

void ledger_advance(struct ledger *ledger, uint32_t number, uint64_t written, uint64_t durable) {
    struct ledger_node *node = &ledger->nodes[number];
    const struct unsynced *items = node->unsynced.items;
    uint32_t count = node->unsynced.count;
    node->durable = durable;
    node->written = node->syncs_always || durable > written ? durable : written;
    while (node->logged_count < count && items[node->logged_count].sequence <= node->written) {
        const struct unsynced *item = &items[node->logged_count++];
        version_note(item->version, number, item->is_hint ? HINT_LOGGED : DATA_LOGGED);
    }
    while (node->synced_count < count && items[node->synced_count].sequence <= durable) {
        const struct unsynced *item = &items[node->synced_count++];
        version_note(item->version, number, item->is_hint ? HINT_SYNCED : DATA_SYNCED);
    }
    if (node->synced_count == count)
        node->unsynced.count = node->logged_count = node->synced_count = 0;
}
