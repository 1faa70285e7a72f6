#include "engine/node/coordinator/quorum/copies.h"

#include "engine/base/memory.h"
#include "engine/cluster/agreement/agreement.h"
#include "engine/node/core/core.h"
#include "engine/node/replica/replica.h"

/* --- members that fail together --------------------------------------------------------------- */

static struct bytes host_of(const struct member_config *member) {
    return member->host.size > 0 ? member->host : member->name;
}

static bool fail_together(const struct member_config *left, const struct member_config *right,
                          enum failure_unit unit) {
    if (unit == FAILS_NODE)
        return left == right;
    if (unit == FAILS_HOST)
        return bytes_equal(host_of(left), host_of(right));
    return bytes_equal(left->datacentre, right->datacentre) &&
           (unit == FAILS_DATACENTRE || bytes_equal(left->rack, right->rack));
}

static uint32_t unit_of(const struct member_config *configs, uint32_t member,
                        enum failure_unit unit) {
    uint32_t first = 0;
    while (!fail_together(&configs[first], &configs[member], unit))
        first++;
    return first;
}

static uint32_t count_units(const struct copies *copies, uint32_t unit) {
    uint32_t count = 0;
    for (uint32_t i = 0; i < copies->member_count; i++)
        count += copies->members[i].units[unit] == i;
    return count;
}

/* Members without a rack share one in each data centre, and that is no rack. */
static bool racks_are_centres(const struct copies *copies) {
    return count_units(copies, FAILS_RACK) == count_units(copies, FAILS_DATACENTRE);
}

bool copies_have_unit(const struct copies *copies, enum failure_unit unit) {
    uint32_t count = count_units(copies, unit);
    bool is_new = count > 1 && !(unit == FAILS_RACK && racks_are_centres(copies));
    for (uint32_t smaller = FAILS_NODE; smaller < unit && smaller < FAILS_RACK; smaller++) {
        uint32_t other = count_units(copies, smaller);
        is_new = is_new && (other == 1 || count < other);
    }
    return unit == FAILS_NODE || is_new;
}

/* --- the whole -------------------------------------------------------------------------------- */

void copies_init(struct copies *copies, const struct member_config *configs, uint32_t member_count,
                 uint32_t partition_count, uint32_t list_size) {
    *copies = (struct copies){
        .member_count = member_count,
        .configs = memory_allocate(member_count * sizeof *configs),
        .members = memory_allocate_zeroed(member_count, sizeof *copies->members),
        .ring = {.partition_count = partition_count,
                 .member_count = member_count,
                 .list_size = list_size,
                 .owners = list_size,
                 .preference =
                     memory_allocate_zeroed((size_t)partition_count * list_size, sizeof(uint16_t))},
        .lacks = memory_allocate_zeroed(partition_count, member_count),
        .keeps_hints = memory_allocate_zeroed((size_t)member_count * member_count, sizeof(bool))};
    memcpy(copies->configs, configs, member_count * sizeof *configs);
    for (uint32_t i = 0; i < member_count; i++) {
        for (uint32_t unit = 0; unit < FAILURE_UNITS; unit++)
            copies->members[i].units[unit] = unit_of(configs, i, (enum failure_unit)unit);
    }
}

void copies_deinit(struct copies *copies) {
    memory_release(copies->configs);
    memory_release(copies->members);
    ring_deinit(&copies->ring);
    memory_release(copies->lacks);
    memory_release(copies->keeps_hints);
    memory_release(copies->moves);
    for (uint32_t i = 0; i < copies->incomplete.count; i++)
        memory_release(copies->incomplete.items[i].lacks);
    LIST_DEINIT(&copies->incomplete);
    *copies = (struct copies){0};
}

static bool fits(const struct copies *copies, const struct map_contents *map) {
    bool is_same = map->member_count == copies->member_count &&
                   map->partition_count == copies->ring.partition_count;
    for (uint32_t i = 0; is_same && i < map->member_count; i++)
        is_same = bytes_equal(map->members[i].name, copies->configs[i].name);
    return is_same;
}

static void take_move(struct copies *copies, uint32_t partition) {
    const struct map_partition *from = &copies->map->partitions[partition];
    if (copies->moves == NULL)
        copies->moves = memory_allocate_zeroed(copies->map->partition_count, sizeof *copies->moves);
    struct moving_owners *move = &copies->moves[partition];
    memcpy(move->before, from->owners.members, sizeof move->before);
    memcpy(move->after, from->next.members, sizeof move->after);
    move->before_count = from->owners.count;
    move->after_count = from->next.count;
    copies->phase = copies->map->is_joint ? MOVING_JOINT : MOVING_FILLING;
}

bool copies_follow_map(struct copies *copies, const struct map_contents *map) {
    CHECK(copies->map == NULL);
    if (!fits(copies, map))
        return false;
    copies->map = map;
    for (uint32_t i = 0; i < map->partition_count; i++) {
        if (map->partitions[i].owners.count < copies->ring.owners)
            copies->ring.owners = map->partitions[i].owners.count;
        if (map_partition_moves(map, &map->partitions[i]))
            take_move(copies, i);
    }
    return true;
}

bool copies_init_as_node(struct copies *copies, const struct node *node) {
    const struct ring *ring = node_ring(node);
    uint32_t count = members_count(node);
    struct member_config *configs = memory_allocate(count * sizeof *configs);
    uint16_t *places = memory_allocate(MEMBER_NONE * sizeof *places); /* by member */
    for (uint32_t place = 0; place < count; place++) {
        configs[place] = *node_member(node, members_at(node, place));
        places[members_at(node, place)] = (uint16_t)place;
    }
    copies_init(copies, configs, count, ring->partition_count, ring->list_size);
    for (size_t i = 0; i < (size_t)ring->partition_count * ring->list_size; i++)
        copies->ring.preference[i] = places[ring->preference[i]];
    memory_release(places);
    memory_release(configs);
    if (node_map_version(node) <= 1 ||
        copies_follow_map(copies, cluster_map_contents(agreement_map(node_agreement(node)))))
        return true;
    copies_deinit(copies);
    return false;
}

/* --- what copies lack ------------------------------------------------------------------------- */

uint8_t *copies_incomplete_of(const struct copies *copies, struct key_scope keyspace) {
    for (uint32_t i = 0; i < copies->incomplete.count; i++) {
        if (key_scope_compare(copies->incomplete.items[i].scope, keyspace) == 0)
            return copies->incomplete.items[i].lacks;
    }
    return NULL;
}

void copies_add_incomplete(struct copies *copies, struct key_scope keyspace, uint32_t partition,
                           uint32_t member, struct keyspace_losses found, uint32_t index) {
    CHECK(partition < copies->ring.partition_count && member < copies->member_count);
    uint32_t flags = (found.incomplete >> index & 1) * COPY_IS_INCOMPLETE |
                     (found.hopeless >> index & 1) * COPY_IS_HOPELESS |
                     (found.lost >> index & 1) * COPY_IS_LOST;
    if (flags == 0)
        return;
    uint8_t *lacks = copies_incomplete_of(copies, keyspace);
    if (lacks == NULL) {
        lacks = memory_allocate_zeroed(copies->ring.partition_count, copies->member_count);
        *LIST_ADD(&copies->incomplete) = (struct keyspace_incomplete){keyspace, lacks};
    }
    lacks[(size_t)partition * copies->member_count + member] = (uint8_t)flags;
}

void copies_describe_incomplete(struct copies *copies, uint32_t place, const struct node *node,
                                uint32_t member) {
    for (uint32_t partition = 0; partition < copies->ring.partition_count; partition++) {
        struct keyspace_losses found = loss_of_member(node, member, (uint16_t)partition);
        for (uint32_t i = 0; (found.incomplete | found.lost) != 0 && i < node->keyspace_count; i++)
            copies_add_incomplete(copies, keyspace_scope(&node->keyspaces[i].config), partition,
                                  place, found, i);
    }
}

void copies_describe_node(struct copies *copies, uint32_t place, const struct node *node) {
    copies->members[place].has_disk = true;
    copies->members[place].lacks_floor = !node->identity.is_valid;
    for (uint32_t i = 0; i < copies->ring.partition_count; i++)
        *copies_lack(copies, i, place) =
            replica_copy_is_ready(node, (uint16_t)i) ? 0 : COPY_NOT_HELD;
    copies_describe_incomplete(copies, place, node, node->self);
}
