#include "engine/node/replica/former_layout.h"

#include "engine/base/hash.h"
#include "engine/base/text.h"
#include "engine/node/core/core.h"
#include "engine/node/core/narration.h"
#include "engine/node/peers/peers.h"
#include "engine/node/replica/records.h"
#include "engine/node/replica/replica_state.h"
#include "engine/placement/key_places.h"

static struct bytes data_name(void) {
    return bytes_of_text("the data in this directory");
}

static struct bytes configuration_name(void) {
    return bytes_of_text("the configuration");
}

/* --- owners, then and now --------------------------------------------------------------------- */

static uint64_t member_id(const struct layout *layout, uint32_t member) {
    return hash64(layout->members[member].name);
}

static uint32_t ring_owner_count(const struct ring *ring, uint8_t n) {
    return n < ring->list_size ? n : ring->list_size;
}

/* The member's place in a partition's list; the list's size when it has none. */
static uint32_t place_of(const struct layout *layout, const struct ring *ring, uint16_t partition,
                         uint64_t id) {
    const uint16_t *list = ring_preference(ring, partition);
    uint32_t place = 0;
    while (place < ring->list_size && member_id(layout, list[place]) != id)
        place++;
    return place;
}

/* Whether the member owns the keys of the scope in the partition. */
static bool owns(const struct layout *layout, const struct ring *ring, uint16_t partition,
                 struct key_scope keys, uint64_t id) {
    uint32_t place = place_of(layout, ring, partition, id);
    return place < ring->list_size && (layout_places_at(layout, keys) >> place & 1) != 0;
}

/* Whether all owners of the keyspace but one are owners still. Two at once might have been the two
 * that acknowledged a write. */
static bool keeps_owners(const struct node *node, uint16_t partition,
                         const struct layout_keyspace *keyspace) {
    const struct former_layout *former = &node->replica->former;
    uint16_t owners[RING_LIST_MAX];
    uint32_t before = key_places_pick(keyspace->places, ring_preference(&former->ring, partition),
                                      former->ring.list_size, owners);
    uint32_t kept = 0;
    for (uint32_t i = 0; i < before; i++)
        kept += owns(&node->layout, &node->ring, partition, keyspace->scope,
                     member_id(&former->layout, owners[i]));
    return kept >= 1 && kept + 1 >= before;
}

static uint32_t count_moved(const struct node *node) {
    const struct layout *former = &node->replica->former.layout;
    uint32_t moved = 0;
    for (uint32_t partition = 0; partition < node->config.partition_count; partition++) {
        bool keeps = true;
        for (uint32_t i = 0; keeps && i < former->keyspace_count; i++)
            keeps = keeps_owners(node, (uint16_t)partition, &former->keyspaces[i]);
        moved += !keeps;
    }
    return moved;
}

bool former_layout_owned(const struct node *node, uint16_t partition) {
    const struct former_layout *former = &node->replica->former;
    uint64_t self = node->member_ids[node->self];
    uint32_t now = place_of(&node->layout, &node->ring, partition, self);
    for (uint32_t i = 0; i < former->layout.keyspace_count; i++) {
        struct key_scope keys = former->layout.keyspaces[i].scope;
        if (((uint32_t)layout_places_at(&node->layout, keys) >> now & 1) != 0 &&
            !owns(&former->layout, &former->ring, partition, keys, self))
            return false;
    }
    return true;
}

bool former_layout_was_single(const struct node *node) {
    for (uint32_t i = 0; i < node->replica->former.layout.keyspace_count; i++) {
        if (ring_owner_count(&node->replica->former.ring,
                             node->replica->former.layout.keyspaces[i].n) > 1)
            return false;
    }
    return true;
}

/* With the second host, quorums no longer shrink to one replica. */
static bool gets_more_replicas(const struct node *node) {
    uint8_t n = layout_owner_count(&node->layout);
    return ring_owner_count(&node->replica->former.ring, n) == 1 &&
           ring_owner_count(&node->ring, n) > 1;
}

bool former_layout_had_only_copy(const struct node *node, uint16_t partition) {
    const struct former_layout *former = &node->replica->former;
    return former->is_other && node->map <= 1 &&
           place_of(&former->layout, &former->ring, partition, node->member_ids[node->self]) == 0 &&
           gets_more_replicas(node);
}

/* --- at the start ----------------------------------------------------------------------------- */

static void tell_difference(const struct node *node, struct buffer *to) {
    layout_tell_difference(&node->replica->former.layout, data_name(), &node->layout,
                           configuration_name(), to);
}

static void explain_moves(const struct node *node, uint32_t moved, struct buffer *why) {
    text_append(why, ": so ");
    text_append_u64(why, moved);
    text_append(why, " partitions would lose more than one of their nodes, or their only one, and "
                     "keys with them. ");
    text_append(why, node->layout.is_balanced
                         ? "This cluster has placement: balanced. Set the file back, and change "
                           "members with `dunlin cluster`"
                         : "Change one member at a time, and wait each time until "
                           "partitions_not_held is 0 on all nodes; or, if the others have done so "
                           "already, begin with an empty directory");
}

static bool take_other(struct node *node, struct buffer *why) {
    struct former_layout *former = &node->replica->former;
    if (former->layout.partitions != node->layout.partitions ||
        former->layout.vnodes != node->layout.vnodes) {
        tell_difference(node, why);
        text_append(why, ": this is fixed when a cluster is born. Set it back, or begin with an "
                         "empty directory");
        return false;
    }
    if (!layout_counts_alike(&former->layout, &node->layout)) {
        tell_difference(node, why);
        text_append(why, ": files only found a cluster. Set it back, and use `dunlin cluster "
                         "keyspace`");
        return false;
    }
    layout_build_ring(&former->layout, &former->ring);
    former->is_other = true;
    former->unsaved = true;
    struct buffer line = {0};
    tell_difference(node, &line);
    uint32_t moved = count_moved(node);
    if (moved == 0) {
        narrate_bytes(node, NOTE_WARNING, "goes on with other settings", buffer_bytes(&line));
    } else {
        buffer_append(why, buffer_bytes(&line));
        explain_moves(node, moved, why);
    }
    buffer_deinit(&line);
    return moved == 0;
}

/* Only in a sound store do keys without a layout prove the ring of release 0.1. */
static void place_without_layout(struct node *node, bool was_lost) {
    struct store_damage damage;
    bool has_keys = store_count_total(node->store) != 0;
    bool is_damaged = store_next_damage(node->store, 0, &damage) || store_was_repaired(node->store);
    if (was_lost || (has_keys && is_damaged))
        first_placement_lose(node);
    else
        first_placement_guess(node, has_keys);
}

bool former_layout_take(struct node *node, struct bytes saved, struct buffer *why) {
    struct former_layout *former = &node->replica->former;
    buffer_append(&former->bytes, saved);
    struct reader reader = reader_of(buffer_bytes(&former->bytes));
    uint8_t flags = reader_u8(&reader);
    uint32_t certainty = flags >> 1;
    former->is_counted = (flags & 1) != 0;
    bool is_known = !reader.failed && certainty <= PLACEMENT_GUESSED_FROM_SETTINGS &&
                    layout_decode(reader_take(&reader, reader.left), &former->layout);
    /* A founder whose file differed from the others' must be able to correct it. */
    if (is_known && node_cluster_version(node) == 0 && store_count_total(node->store) == 0 &&
        !layout_counts_alike(&former->layout, &node->layout))
        is_known = false;
    uint64_t guessed = node->layout_digest;
    if (is_known)
        first_placement_use(node, former->layout.is_balanced, (enum placement_certainty)certainty);
    else
        place_without_layout(node, certainty == PLACEMENT_LOST);
    if (node->layout_digest != guessed)
        replica_begin_placement(node, NULL);
    if (!is_known) {
        /* It is not known under which layout the present data was filed. */
        former->is_counted = store_was_born(node->store);
        former->unsaved = true;
        return true;
    }
    former->digest = layout_digest(&former->layout);
    return former->digest == node->layout_digest || take_other(node, why);
}

/* --- from then on ----------------------------------------------------------------------------- */

void former_layout_counted(struct node *node) {
    node->replica->former.unsaved |= !node->replica->former.is_counted;
    node->replica->former.is_counted = true;
}

void former_layout_changed(struct node *node) {
    node->replica->former.unsaved = true;
}

void former_layout_stage(struct node *node) {
    struct former_layout *former = &node->replica->former;
    if (!former->unsaved)
        return;
    struct buffer value = {0};
    uint32_t certainty = node->peers->settings_match.first_placement.certainty;
    buffer_put_u8(&value, (uint8_t)(certainty << 1 | former->is_counted));
    layout_encode(&node->layout, &value);
    records_stage(&node->replica->records, NODE_RECORD_LAYOUT, buffer_bytes(&value));
    former->unsaved = false;
    buffer_deinit(&value);
}

void former_layout_deinit(struct former_layout *former) {
    layout_deinit(&former->layout);
    ring_deinit(&former->ring);
    buffer_deinit(&former->bytes);
}

bool former_layout_is_counted(const struct node *node) {
    return node->replica->former.is_counted;
}
