/* A node's share of the keys, for its metrics. Every owner of a key holds it, but only the first of
 * its living owners counts it, so the shares of all nodes add up to the keys of the cluster.
 *
 *     preference list of a key:   n2   n3   n1        n2 counts it, and no other
 *                                 dead n3   n1        n3 does
 */
#include "engine/cluster/membership.h"
#include "engine/node/core/core.h"

static bool answers(const struct node *node, uint32_t member) {
    return is_self(node, member) || membership_is_usable(node->membership, member);
}

static bool listed_here(const struct node *node, uint16_t partition, uint32_t key_class) {
    struct preference preference = preference_of(node, partition, key_class);
    const uint16_t *list = preference.list;
    uint32_t first = MEMBER_NONE;
    for (uint32_t i = 0; i < preference.owners; i++) {
        if (!answers(node, list[i]))
            continue;
        /* CLUSTER SLOTS does not name a member that has no address for clients. */
        if (member_client_address(&node->members[list[i]]).size > 0)
            return is_self(node, list[i]);
        if (first == MEMBER_NONE)
            first = list[i];
    }
    return first != MEMBER_NONE && is_self(node, first);
}

static uint64_t count_tree(const struct node *node, uint32_t tree) {
    int64_t count = store_page_count(node->store, tree);
    return count < 0 ? 0 : (uint64_t)count;
}

uint64_t node_listed_keys(const struct node *node) {
    uint64_t count = 0;
    for (uint32_t i = 0; i < KEY_CLASSES; i++) {
        if (node->classes[i].before == 0)
            continue;
        for (uint32_t partition = 0; partition < node->config.partition_count; partition++) {
            uint32_t tree = i * node->config.partition_count + partition;
            if (store_tally_digests(node->store, tree) != NULL &&
                listed_here(node, (uint16_t)partition, i))
                count += count_tree(node, tree);
        }
    }
    return count;
}
