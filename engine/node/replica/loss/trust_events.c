#include "engine/node/replica/loss/trust_events.h"

#include "engine/base/bits.h"
#include "engine/base/hash.h"
#include "engine/base/mark.h"
#include "engine/node/core/core.h"
#include "engine/node/peers/peers.h"
#include "engine/node/replica/replica_state.h"

enum { HELD_VERSION = 2, HELD_VERSION_OF_0_1 = 1 };

/* The worst is assumed until intact_load() knows better. */
void replica_note_recovery(struct node *node) {
    struct trust *trust = &node->replica->trust;
    trust->has_restarted = trust->may_have_lost_writes = !store_was_born(node->store);
    if (trust->has_restarted)
        hint_doubt_begin(&node->replica->hint_doubts.loss);
    node->replica->scrub.is_restored = store_was_rolled_back(node->store);
    node->replica->loss.starts_restored =
        store_was_rolled_back(node->store) && !store_was_repaired(node->store);
}

/* --- placement -------------------------------------------------------------------------------- */

/* Whether replicas that go may be the only ones that have acknowledged a write; or may be so in the
 * next change, because nobody takes their place and their copy. */
static bool loses_copies(const struct node *node, uint16_t partition) {
    for (uint32_t i = 0; i < node->keyspace_count; i++) {
        const struct keyspace *keyspace = &node->keyspaces[i];
        const struct moving_list *list =
            moving_list_of(&node->moving, partition, keyspace->key_class);
        uint32_t gone = list == NULL ? 0 : bits_count(list->was & ~(uint32_t)list->will);
        if (gone > 0 && (gone >= keyspace->before.w || list->after < list->before))
            return true;
    }
    return false;
}

static void add_classes(const struct node *node, uint16_t partition, struct replica_set *set) {
    for (uint32_t i = 0; i < KEY_CLASSES; i++) {
        if (node->classes[i].before == 0)
            continue;
        const struct moving_list *list = moving_list_of(&node->moving, partition, i);
        set->shrinks |= list != NULL && list->after < list->before;
        if (member_owns(node, partition, i, node->self))
            set->owned |= (uint8_t)(1u << i);
        if (list != NULL && owner_place(node, partition, i, node->self) >= list->before)
            set->not_current |= (uint8_t)(1u << i);
    }
}

struct replica_set replica_set_of(const struct node *node, const struct map_contents *map,
                                  uint16_t partition) {
    struct preference preference = preference_of(node, partition, KEYS_ANY);
    const struct moving_list *list = moving_list_of(&node->moving, partition, KEYS_ANY);
    struct replica_set set = {
        .count = (uint8_t)preference.owners,
        .current = list != NULL ? list->was : (1u << preference.owners) - 1,
        .moves = list != NULL,
        .loses_copies = loses_copies(node, partition),
        .handovers = map == NULL ? 0 : map->partitions[partition].moved,
    };
    for (uint32_t place = 0; place < set.count; place++) {
        set.members[place] = preference.list[place];
        if (is_self(node, set.members[place]))
            set.self = 1u << place;
        else if (trees_are_shared(node, partition, set.members[place]))
            set.sharing |= 1u << place;
    }
    add_classes(node, partition, &set);
    return set;
}

void replica_follow_members(struct node *node) {
    struct trust *trust = &node->replica->trust;
    for (uint32_t member = 0; members_next(node, &member); member++)
        trust->peers[member].parting = member_parting(node, member);
    trust->is_joining = node->is_newcomer;
    trust->is_sloppy = false;
    for (uint32_t i = 0; i < node->keyspace_count; i++)
        trust->is_sloppy |= node->keyspaces[i].before.sloppy;
}

void replica_placement_changed(struct node *node) {
    trust_placement_changed(&node->replica->trust);
    loss_placement_changed(node);
    gc_on_map(node, GC_REPLICAS_CHANGED);
}

void replica_begin_placement(struct node *node, const struct map_contents *map) {
    replica_follow_members(node);
    for (uint32_t i = 0; i < node->config.partition_count; i++) {
        uint16_t partition = (uint16_t)i;
        struct replica_set set = replica_set_of(node, map, partition);
        trust_set_replicas(&node->replica->trust, partition, &set);
        trust_begin(&node->replica->trust, partition, false);
    }
    replica_placement_changed(node);
}

void replica_correct_placement(struct node *node) {
    replica_note_loss(node, LOSS_WRONG_PLACEMENT, TRUST_ALL_PARTITIONS);
    replica_begin_placement(node, NULL);
    gc_on_map(node, GC_MAP_INSTALLED);
}

/* Computing all partitions anew after every step would cost too much, so the time picks one. */
void replica_check_trust(const struct node *node) {
    const struct trust *trust = &node->replica->trust;
    uint16_t partition = (uint16_t)(node->now.nanoseconds / 1000 % trust->partition_count);
    const struct replica_set *set = &trust->partitions[partition].replicas;
    struct preference preference = preference_of(node, partition, KEYS_ANY);
    trust_check(trust);
    incomplete_check(&node->replica->loss.incomplete);
    CHECK(trust->peer_count == node->member_places && set->count == preference.owners);
    for (uint32_t place = 0; place < set->count; place++) {
        uint32_t member = preference.list[place];
        bool is_dead = membership_status(node->membership, member) == MEMBER_DEAD;
        CHECK(set->members[place] == member);
        CHECK(trust->peers[member].parting == member_parting(node, member));
        CHECK(node->phase != NODE_SERVING || is_self(node, member) ||
              trust->peers[member].is_dead == is_dead);
    }
}

/* --- sessions --------------------------------------------------------------------------------- */

void replica_partitions_synced(struct node *node) {
    loss_review_log(node);
    loss_note_news(node);
    if (node->moving.phase != MOVING_FILLING && !closing_has_begun(node))
        return;
    MARK(node, STREAMED_NOT_SYNCED);
    (void)replica_save_records(node); /* what it has adopted of horizon.h counts, too */
    node->replica->streamed_sequence = node->replica->last_sequence;
    store_want_durable(node->store, node->replica->streamed_sequence);
}

bool replica_awaits_disk(const struct node *node) {
    return store_durable(node->store) < node->replica->streamed_sequence;
}

void replica_review_partitions(struct node *node) {
    struct trust *trust = &node->replica->trust;
    bool any = false;
    for (uint16_t i = 0; trust_count_to_sync(trust) > 0 && i < trust->partition_count; i++)
        any |= !recount_is_due(node, i) && trust_review(trust, i);
    if (any)
        replica_partitions_synced(node);
}

/* --- the write floor -------------------------------------------------------------------------- */

void replica_tell_floor(struct node *node, uint32_t member, bool is_new_link) {
    const struct trust *trust = &node->replica->trust;
    struct buffer partitions = {0}, gaps = {0}, incomplete = {0}, statement = {0}, positions = {0};
    uint32_t count = 0;
    for (uint16_t i = 0; trust_count_to_sync(trust) > 0 && i < trust->partition_count; i++) {
        if (trust_obstacle(trust, TRUST_READS, i).reason == TRUST_OK)
            continue;
        buffer_put_varint(&partitions, i);
        count++;
    }
    buffer_put_varint(&gaps, count);
    buffer_append(&gaps, buffer_bytes(&partitions));
    loss_list_leaves(node, &incomplete);
    loss_tell(node, member, is_new_link, &statement);
    rollback_refresh(node);
    rollback_tell_all(node, member, is_new_link, &positions);
    struct floor_news news = {
        .may_keep_last_copies = readiness_may_keep_last_copies(node),
        .gaps = buffer_bytes(&gaps),
        .incomplete = buffer_bytes(&incomplete),
        .statement = buffer_bytes(&statement),
        .positions = buffer_bytes(&positions),
    };
    write_floor_tell(node, member, &news);
    buffer_deinit(&partitions);
    buffer_deinit(&gaps);
    buffer_deinit(&incomplete);
    buffer_deinit(&statement);
    buffer_deinit(&positions);
}

void replica_tell_floor_to_next(struct node *node) {
    if (node->moving.phase != MOVING_FILLING)
        return;
    bool *is_told = memory_allocate_zeroed(node->member_places, sizeof *is_told);
    is_told[node->self] = true;
    for (uint32_t i = 0; i < node->config.partition_count; i++) {
        const struct replica_set *set = &node->replica->trust.partitions[i].replicas;
        for (uint32_t place = 0; set->moves && set->self != 0 && place < set->count; place++) {
            if (!is_told[set->members[place]])
                replica_tell_floor(node, set->members[place], false);
            is_told[set->members[place]] = true;
        }
    }
    memory_release(is_told);
}

/* --- the record ------------------------------------------------------------------------------- */

/* What release 0.1 stored where the layout's digest is now. */
static uint64_t placement_hash_of_0_1(const struct node *node) {
    size_t size = (size_t)node->ring.partition_count * node->ring.list_size * sizeof(uint16_t);
    uint64_t replicas = node->classes[KEYS_ANY].before;
    return hash_mix(hash64(bytes_of(node->ring.preference, size)),
                    replicas << 32 | node->config.member_count);
}

void replica_load_trust(struct node *node, struct bytes saved) {
    struct trust *trust = &node->replica->trust;
    const struct former_layout *former = &node->replica->former;
    struct reader reader = reader_of(saved);
    uint8_t version = reader_u8(&reader);
    uint64_t layout = reader_u64(&reader);
    struct bytes bits = reader_take(&reader, trust->partition_count / 8 + 1);
    bool is_sound = reader_finished(&reader) && version == HELD_VERSION;
    bool is_of_0_1 = reader_finished(&reader) && version == HELD_VERSION_OF_0_1 &&
                     layout == placement_hash_of_0_1(node);
    bool fits = is_of_0_1 || (is_sound && layout == node->layout_digest);
    /* With one replica of each key nothing was saved: all that the node owned was in sync. */
    bool is_former = former->is_other && (saved.size == 0 ? former_layout_was_single(node)
                                                          : is_sound && layout == former->digest);
    if (!fits && !is_former)
        return;
    trust->unsaved |= is_of_0_1 || !fits;
    for (uint32_t i = 0; i < trust->partition_count; i++) {
        uint16_t partition = (uint16_t)i;
        bool was_in_sync = saved.size == 0 || (bits.data[i / 8] >> i % 8 & 1) != 0;
        trust_begin(trust, partition,
                    was_in_sync && (fits || former_layout_owned(node, partition)));
    }
}

void replica_stage_trust(struct node *node) {
    struct trust *trust = &node->replica->trust;
    if (!trust->unsaved)
        return;
    struct buffer body = {0};
    buffer_put_u8(&body, HELD_VERSION);
    buffer_put_u64(&body, node->layout_digest);
    for (uint32_t first = 0; first <= trust->partition_count; first += 8) {
        uint32_t bits = 0;
        for (uint32_t i = first; i < first + 8 && i < trust->partition_count; i++)
            bits |= (uint32_t)(trust->partitions[i].gap == TRUST_OK) << i % 8;
        buffer_put_u8(&body, (uint8_t)bits);
    }
    records_stage(&node->replica->records, NODE_RECORD_HELD, buffer_bytes(&body));
    trust->unsaved = false;
    buffer_deinit(&body);
}
