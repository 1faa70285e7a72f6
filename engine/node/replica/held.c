#include "engine/node/replica/held.h"

#include "engine/base/hash.h"
#include "engine/base/mark.h"
#include "engine/base/memory.h"
#include "engine/data/entry_key.h"
#include "engine/data/merkle.h"
#include "engine/node/core/core.h"
#include "engine/node/core/narration.h"
#include "engine/node/peers/peers.h"
#include "engine/node/replica/records.h"
#include "engine/node/replica/replica.h"

enum { HELD_VERSION = 2, HELD_VERSION_OF_0_1 = 1 };

/* No other node could tell better what the partition has. */
static bool is_alone(const struct node *node, uint32_t partition) {
    return preference_of(node, (uint16_t)partition, KEYS_ANY).owners == 1;
}

static bool is_in(const uint8_t *bits, uint16_t partition) {
    return (bits[partition / 8] >> partition % 8 & 1) != 0;
}

static bool get_bit(const struct held *held, uint16_t partition) {
    return is_in(held->bits, partition);
}

static void put_in(uint8_t *bits, uint16_t partition) {
    bits[partition / 8] = (uint8_t)(bits[partition / 8] | 1u << partition % 8);
}

static void set_bit(struct held *held, uint16_t partition) {
    put_in(held->bits, partition);
}

static void take_out(uint8_t *bits, uint16_t partition) {
    bits[partition / 8] = (uint8_t)(bits[partition / 8] & ~(1u << partition % 8));
}

static void pay(struct held *held, uint16_t partition) {
    held->owed_count -= is_in(held->owed, partition);
    take_out(held->owed, partition);
    take_out(held->owed_to_former, partition);
}

/* held_check() calls this after each step, so it visits only the partitions that are not held. */
static uint32_t count_missing(const struct node *node) {
    uint32_t missing = 0, partitions = node->config.partition_count;
    for (uint32_t first = 0; first < partitions; first += 8) {
        uint32_t unheld = (uint8_t)~node->replica->held.bits[first / 8];
        for (; unheld != 0; unheld &= unheld - 1) {
            uint32_t partition = first + (uint32_t)__builtin_ctz(unheld);
            missing += partition < partitions && held_misses(node, (uint16_t)partition);
        }
    }
    return missing;
}

void held_check(const struct node *node) {
    CHECK(node->replica->held.missing == count_missing(node));
}

void held_init(struct node *node) {
    uint32_t partitions = node->config.partition_count;
    struct held *held = &node->replica->held;
    held->bits = memory_allocate_zeroed(partitions / 8 + 1, 1);
    held->owed = memory_allocate_zeroed(partitions / 8 + 1, 1);
    held->owed_to_former = memory_allocate_zeroed(partitions / 8 + 1, 1);
    held->compared = memory_allocate_zeroed(partitions, sizeof *held->compared);
    held_begin(node);
}

void held_begin(struct node *node) {
    struct held *held = &node->replica->held;
    uint32_t partitions = node->config.partition_count;
    memset(held->bits, 0, partitions / 8 + 1);
    for (uint32_t partition = 0; partition < partitions; partition++) {
        if (is_alone(node, partition))
            set_bit(held, (uint16_t)partition);
    }
    node->replica->held.missing = count_missing(node);
}

/* Where a key lives has changed since: what was held is held still, but for what this node did not
 * own. */
static void carry_over(struct node *node, struct bytes bits) {
    for (uint32_t partition = 0; partition < node->config.partition_count; partition++) {
        bool was_held = bits.size == 0 || (bits.data[partition / 8] >> partition % 8 & 1) != 0;
        if (was_held && former_layout_owned(node, (uint16_t)partition))
            set_bit(&node->replica->held, (uint16_t)partition);
    }
    node->replica->held.unsaved = true;
}

/* What release 0.1 stored where the layout's digest is now. */
static uint64_t placement_hash_of_0_1(const struct node *node) {
    size_t size = (size_t)node->ring.partition_count * node->ring.list_size * sizeof(uint16_t);
    uint64_t replicas = node->classes[KEYS_ANY].before;
    return hash_mix(hash64(bytes_of(node->ring.preference, size)),
                    replicas << 32 | node->config.member_count);
}

void held_load(struct node *node, struct bytes saved) {
    struct reader reader = reader_of(saved);
    uint8_t version = reader_u8(&reader);
    uint64_t layout = reader_u64(&reader);
    struct bytes bits = reader_take(&reader, node->config.partition_count / 8 + 1);
    bool sound = reader_finished(&reader) && version == HELD_VERSION;
    bool is_of_0_1 = reader_finished(&reader) && version == HELD_VERSION_OF_0_1 &&
                     layout == placement_hash_of_0_1(node);
    node->replica->held.unsaved |= is_of_0_1;
    if (is_of_0_1 || (sound && layout == node->layout_digest))
        memcpy(node->replica->held.bits, bits.data, bits.size);
    else if (sound && node->replica->former.is_other && layout == node->replica->former.digest)
        carry_over(node, bits);
    else if (saved.size == 0 && node->replica->former.is_other && former_layout_was_single(node))
        carry_over(node, saved);
    node->replica->held.missing = count_missing(node);
}

/* The places of the preference list that were compared, or need not be. */
static uint32_t places_done(const struct node *node, uint16_t partition) {
    const struct held *held = &node->replica->held;
    const struct moving_list *list = moving_list_of(&node->moving, partition, KEYS_ANY);
    bool spares_next =
        list != NULL && is_in(held->owed_to_former, partition) && get_bit(held, partition);
    return held->compared[partition] | (spares_next ? list->will & ~(uint32_t)list->was : 0);
}

bool held_is_compared(const struct node *node, uint16_t partition, uint32_t member) {
    uint32_t place = owner_place(node, partition, KEYS_ANY, member);
    return (places_done(node, partition) >> place & 1) != 0;
}

static void hold_if_compared(struct node *node, uint16_t partition) {
    struct held *held = &node->replica->held;
    uint32_t wanted = leavers_to_compare_with(node, partition);
    if (!held_must_compare(node, partition) || (places_done(node, partition) & wanted) != wanted)
        return;
    MARK(node, PARTITION_COMPARED, .partition = partition);
    pay(held, partition);
    if (node->moving.phase == MOVING_FILLING) {
        MARK(node, STREAMED_NOT_SYNCED);
        held->compared_sequence = node->replica->last_sequence;
        store_want_durable(node->store, held->compared_sequence);
    }
    if (!held_misses(node, partition))
        return;
    MARK(node, PARTITION_IN_SYNC, .partition = partition);
    set_bit(held, partition);
    held->missing--;
    held->unsaved = true;
}

void held_compared(struct node *node, uint16_t partition, uint32_t member) {
    uint32_t place = owner_place(node, partition, KEYS_ANY, member);
    if (!member_owns(node, partition, KEYS_ANY, member) || !held_must_compare(node, partition))
        return;
    node->replica->held.compared[partition] =
        (uint16_t)(node->replica->held.compared[partition] | 1u << place);
    hold_if_compared(node, partition);
}

void held_look_again(struct node *node) {
    for (uint32_t i = 0; held_left(node) > 0 && i < node->config.partition_count; i++) {
        if (!recount_is_due(node, (uint16_t)i))
            hold_if_compared(node, (uint16_t)i);
    }
}

bool held_misses(const struct node *node, uint16_t partition) {
    return !get_bit(&node->replica->held, partition) &&
           member_owns(node, partition, KEYS_ANY, node->self);
}

void held_owe(struct node *node, uint16_t partition) {
    struct held *held = &node->replica->held;
    held->doubts++;
    take_out(held->owed_to_former, partition);
    if (is_in(held->owed, partition) || is_alone(node, partition))
        return;
    if (!held_misses(node, partition))
        held->compared[partition] = 0; /* what is noted there is from an earlier debt */
    MARK(node, COMPARISON_OWED, .partition = partition);
    put_in(held->owed, partition);
    held->owed_count++;
}

void held_owe_to_former(struct node *node, uint16_t partition) {
    struct held *held = &node->replica->held;
    if (is_in(held->owed, partition) || is_alone(node, partition))
        return;
    held_owe(node, partition);
    put_in(held->owed_to_former, partition);
}

bool held_must_compare(const struct node *node, uint16_t partition) {
    return held_misses(node, partition) || is_in(node->replica->held.owed, partition);
}

uint32_t held_left(const struct node *node) {
    return node->replica->held.missing + node->replica->held.owed_count;
}

bool held_awaits_disk(const struct node *node) {
    return store_durable(node->store) < node->replica->held.compared_sequence;
}

uint32_t held_count_to_compare(const struct node *node) {
    uint32_t count = 0;
    if (node->replica->held.missing == 0)
        return node->replica->held.owed_count;
    for (uint16_t i = 0; i < node->config.partition_count; i++)
        count += held_must_compare(node, i);
    return count;
}

bool held_answers(const struct node *node, uint16_t partition, uint32_t key_class) {
    if (!held_partition(node, partition) || !is_in(node->replica->held.owed, partition))
        return held_partition(node, partition);
    const struct moving_list *list = moving_list_of(&node->moving, partition, key_class);
    return list == NULL || owner_place(node, partition, key_class, node->self) < list->before;
}

static void give_up_holding(struct node *node, uint16_t partition) {
    struct held *held = &node->replica->held;
    held->doubts++;
    leavers_note_loss(node);
    if (is_alone(node, partition))
        return;
    held->compared[partition] = 0;
    if (!get_bit(held, partition))
        return;
    MARK(node, PARTITION_OUT_OF_SYNC, .partition = partition);
    take_out(held->bits, partition);
    held->missing += member_owns(node, partition, KEYS_ANY, node->self);
    held->unsaved = true;
}

void held_doubt(struct node *node, uint16_t partition) {
    horizon_doubt(node, partition);
    give_up_holding(node, partition);
}

/* With the keys go the sums over them, one page for each class: a crash that left one
 * without the other would make this node agree with others about keys that it lacks. */
static void drop(struct node *node, uint16_t partition) {
    struct buffer prefix = {0};
    uint64_t sequence;
    enum store_status status = node->replica->held.map_is_unsaved ? STORE_BUSY : STORE_OK;
    entry_key_partition_prefix(partition, &prefix);
    for (uint32_t i = 0; i < KEY_CLASSES && status == STORE_OK; i++) {
        uint32_t page = i * node->config.partition_count + partition;
        if (node->classes[i].before > 0)
            status =
                store_remove_prefix(node->store, buffer_bytes(&prefix), page, node->now, &sequence);
    }
    MARK_IF(node, status == STORE_OK, PARTITION_DROPPED, .partition = partition);
    MARK_IF(node, status != STORE_OK, PARTITION_DROP_FAILED);
    if (status == STORE_OK)
        narrate_removed(node, buffer_bytes(&prefix));
    else
        narrate(node, NOTE_WARNING, "cannot drop a partition that has moved away");
    buffer_deinit(&prefix);
    recount_want(node, partition);
}

static bool has_keys(const struct node *node, uint16_t partition) {
    for (uint32_t i = 0; i < KEY_CLASSES; i++) {
        if (merkle_root(tree_leaves(node, i << TREE_PARTITION_BITS | partition)) != 0)
            return true;
    }
    return false;
}

bool held_drop_left_overs(struct node *node) {
    bool drops = false;
    for (uint32_t i = 0; node->map > 1 && i < node->config.partition_count; i++) {
        uint16_t partition = (uint16_t)i;
        if (member_owns(node, partition, KEYS_ANY, node->self) || !has_keys(node, partition))
            continue;
        drop(node, partition);
        drops = true;
    }
    return drops;
}

void held_owners_changed(struct node *node, uint16_t partition, bool owned, bool stayed) {
    struct held *held = &node->replica->held;
    bool owns = member_owns(node, partition, KEYS_ANY, node->self);
    held->compared[partition] = 0;
    pay(held, partition);
    if (!stayed || !owns) {
        held->doubts++;
        take_out(held->bits, partition);
        held->unsaved = true;
    }
    if (owned && !owns)
        drop(node, partition);
    if (owns && is_alone(node, partition))
        set_bit(held, partition);
}

void held_note_map(struct node *node, bool is_unsaved) {
    node->replica->held.map_is_unsaved = is_unsaved;
}

void held_count(struct node *node) {
    node->replica->held.missing = count_missing(node);
}

void held_forget(struct node *node) {
    MARK(node, ALL_PARTITIONS_DOUBTED);
    for (uint32_t partition = 0; partition < node->config.partition_count; partition++) {
        if (!is_alone(node, partition))
            give_up_holding(node, (uint16_t)partition);
    }
    node->replica->held.unsaved = true;
}

void held_save(struct node *node) {
    if (!node->replica->held.unsaved)
        return;
    struct buffer value = {0};
    buffer_put_u8(&value, HELD_VERSION);
    buffer_put_u64(&value, node->layout_digest);
    buffer_append(&value, bytes_of(node->replica->held.bits, node->config.partition_count / 8 + 1));
    uint64_t sequence;
    if (record_save(node, NODE_RECORD_HELD, buffer_bytes(&value), &sequence) == STORE_OK)
        node->replica->held.unsaved = false;
    buffer_deinit(&value);
}

bool held_partition(const struct node *node, uint16_t partition) {
    return get_bit(&node->replica->held, partition) &&
           member_owns(node, partition, KEYS_ANY, node->self);
}

void held_deinit(struct held *held) {
    memory_release(held->bits);
    memory_release(held->compared);
    memory_release(held->owed);
    memory_release(held->owed_to_former);
    *held = (struct held){0};
}
