#include "engine/node/shape/founding.h"

#include "engine/base/memory.h"
#include "engine/node/core/core.h"
#include "engine/node/core/keyspaces.h"
#include "engine/node/core/narration.h"
#include "engine/node/peers/peers.h"
#include "engine/node/replica/replica.h"

static struct map_member member_of(const struct node *node, uint32_t member) {
    const struct member_config *config = &node->members[member];
    return (struct map_member){.id = node->member_ids[member],
                               .name = config->name,
                               .address = config->address,
                               .client_address = config->client_address,
                               .host = config->host,
                               .rack = config->rack,
                               .datacentre = config->datacentre,
                               .weight = config->weight,
                               .standing = STANDING_SERVING};
}

static struct map_partition partition_of(const struct node *node, uint16_t partition) {
    uint8_t count = node->classes[KEYS_ANY].before;
    struct map_partition owned = {.since = 1, .owners = {.count = count}};
    const uint16_t *list = ring_preference(&node->ring, partition);
    memcpy(owned.owners.members, list, count * sizeof *list);
    return owned;
}

/* While the version is not known, release 0.9 must be able to read the map. A change may be built
 * on it all the same, so it keeps the syncs and the quorums that a new cluster has. */
static struct keyspace_config in_older_map(const struct node *node, struct keyspace_config config) {
    if (protocol_may_be_new_cluster(node))
        config.omits_dw = config.omits_sloppy = false;
    return keyspace_config_of_old_cluster(&config);
}

struct cluster_map *founding_map(const struct node *node, struct buffer *problem) {
    struct map_contents contents = {.version = 1,
                                    .birth = node->layout_digest,
                                    .cluster = node->config.cluster,
                                    .protocol = protocol_least(node),
                                    .member_count = node->config.member_count,
                                    .partition_count = node->config.partition_count,
                                    .keyspace_count = node->keyspace_count};
    contents.members = memory_allocate(contents.member_count * sizeof *contents.members);
    for (uint32_t i = 0; i < contents.member_count; i++)
        contents.members[i] = member_of(node, i);
    contents.partitions = memory_allocate(contents.partition_count * sizeof *contents.partitions);
    for (uint32_t i = 0; i < contents.partition_count; i++)
        contents.partitions[i] = partition_of(node, (uint16_t)i);
    contents.keyspaces = memory_allocate(contents.keyspace_count * sizeof *contents.keyspaces);
    keyspaces_list(node, contents.keyspaces);
    for (uint32_t i = 0; contents.protocol < PROTOCOL_DEFAULTS && i < contents.keyspace_count; i++)
        contents.keyspaces[i] = in_older_map(node, contents.keyspaces[i]);
    struct cluster_map *map = cluster_map_make(&contents, problem);
    memory_release(contents.members);
    memory_release(contents.partitions);
    memory_release(contents.keyspaces);
    return map;
}

/* Links were made under the former placement, and so was what this node has compared. */
static void forget_former_owners(struct node *node) {
    for (uint32_t member = 0; members_next(node, &member); member++) {
        struct node_link *accepted = node->peers->members[member]->accepted;
        if (accepted != NULL)
            peer_give_up(node, accepted);
        peer_drop(node, member);
        settings_match_remove(node, member);
    }
    replica_correct_placement(node);
}

bool founding_settle_placement(struct node *node) {
    const struct settings_match *match = &node->peers->settings_match;
    const struct first_placement *first = &match->first_placement;
    if (first->certainty == PLACEMENT_CERTAIN)
        return false;
    bool is_agreed =
        node->map > 1 || (node->identity.is_marked && match->agreeing + 1 == members_count(node));
    bool follows = first->must_follow && node->map == 1;
    enum placement_certainty certainty = is_agreed && !follows ? PLACEMENT_CERTAIN : first->heard;
    if (certainty == first->certainty)
        return false;
    first_placement_use(node, node->layout.is_balanced != follows, certainty);
    if (node->map == 1)
        former_layout_changed(node);
    gate_look(node);
    if (!follows)
        return false;
    narrate(node, NOTE_INFO, "takes over the placement that its cluster was founded with");
    forget_former_owners(node);
    return true;
}
