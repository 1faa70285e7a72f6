#include "engine/node/listing/listed.h"

#include "engine/cluster/membership.h"
#include "engine/data/slot.h"
#include "engine/node/core/core.h"
#include "engine/node/listing/key_page.h"

static bool answers(const struct node *node, uint32_t member) {
    return is_self(node, member) || membership_is_usable(node->membership, member);
}

static bool is_in(const struct node *node, uint32_t member, const struct bytes *centre) {
    return centre == NULL || bytes_equal(node->members[member].datacentre, *centre);
}

static bool has_master(const struct node *node, const struct bytes *centre, uint16_t partition,
                       uint32_t key_class) {
    struct preference preference = preference_of(node, partition, key_class);
    for (uint32_t i = 0; i < preference.owners; i++) {
        uint32_t member = preference.list[i];
        if (is_in(node, member, centre) && answers(node, member) &&
            member_client_address(&node->members[member]).size > 0)
            return true;
    }
    return false;
}

static bool is_complete(const struct node *node, const struct bytes *centre) {
    for (uint32_t i = 0; i < KEY_CLASSES; i++) {
        uint32_t partitions = node->classes[i].before > 0 ? node->config.partition_count : 0;
        for (uint32_t partition = 0; partition < partitions; partition++) {
            if (!has_master(node, centre, (uint16_t)partition, i))
                return false;
        }
    }
    return true;
}

static bool has_one_centre(const struct node *node) {
    for (uint32_t member = 0; members_next(node, &member); member++) {
        if (!is_in(node, member, &node->members[node->self].datacentre))
            return false;
    }
    return true;
}

const struct bytes *listed_centre(const struct node *node) {
    const struct bytes *own = &node->members[node->self].datacentre;
    if (has_one_centre(node))
        return NULL;
    if (is_complete(node, own))
        return own;
    /* A complete one has an owner of any partition. */
    struct preference any = preference_of(node, 0, KEYS_ANY);
    for (uint32_t i = 0; i < any.owners; i++) {
        const struct bytes *other = &node->members[any.list[i]].datacentre;
        if (!bytes_equal(*other, *own) && is_complete(node, other))
            return other;
    }
    return NULL;
}

/* Where walks cover the whole cluster, nothing depends on who is named. */
const struct bytes *node_master_centre(const struct node *node) {
    bool lists = node->config.scan == SCAN_NODE || node->config.dbsize == SCAN_NODE;
    return lists ? listed_centre(node) : &node->members[node->self].datacentre;
}

bool listed_here(const struct node *node, const struct bytes *centre, uint16_t partition,
                 uint32_t key_class) {
    struct preference preference = preference_of(node, partition, key_class);
    const uint16_t *list = preference.list;
    uint32_t first = MEMBER_NONE;
    for (uint32_t i = 0; i < preference.owners; i++) {
        if (!answers(node, list[i]) || !is_in(node, list[i], centre))
            continue;
        /* CLUSTER SLOTS does not name a member that has no address for clients. */
        if (member_client_address(&node->members[list[i]]).size > 0)
            return is_self(node, list[i]);
        if (first == MEMBER_NONE)
            first = list[i];
    }
    return first != MEMBER_NONE && is_self(node, first);
}

const struct bytes *node_listing_centre(const struct node *node) {
    return listed_centre(node);
}

bool node_lists_key(const struct node *node, const struct bytes *centre, struct key_name key) {
    uint16_t partition = partition_of_slot(slot_of_name(key.name), node->config.partition_count);
    return listed_here(node, centre, partition, keyspace_at(node, key_scope_of(key))->key_class);
}

bool listed_elsewhere(const struct node *node, const struct bytes *centre, uint16_t partition) {
    for (uint32_t i = 0; i < KEY_CLASSES; i++) {
        if (node->classes[i].before > 0 && listed_here(node, centre, partition, i))
            return false;
    }
    return true;
}

static uint64_t count_tree(const struct node *node, uint32_t tree) {
    int64_t count = 0;
    for (uint32_t leaf = 0; leaf < STORE_TALLIES_PER_PAGE; leaf++)
        count += store_tally_count(node->store, tree * STORE_TALLIES_PER_PAGE + leaf);
    return count < 0 ? 0 : (uint64_t)count;
}

static uint64_t count_listed(const struct node *node, const struct bytes *centre) {
    uint64_t count = 0;
    for (uint32_t i = 0; i < KEY_CLASSES; i++) {
        if (node->classes[i].before == 0)
            continue;
        for (uint32_t partition = 0; partition < node->config.partition_count; partition++) {
            uint32_t tree = i * node->config.partition_count + partition;
            if (store_tally_digests(node->store, tree) != NULL &&
                listed_here(node, centre, (uint16_t)partition, i))
                count += count_tree(node, tree);
        }
    }
    return count;
}

uint64_t node_listed_keys(const struct node *node) {
    return count_listed(node, NULL);
}

uint64_t node_master_keys(const struct node *node) {
    return count_listed(node, listed_centre(node));
}
