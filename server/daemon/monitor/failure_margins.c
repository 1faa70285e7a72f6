#include "server/daemon/monitor/failure_margins.h"

#include "engine/base/hash.h"
#include "engine/node/core/view.h"

static const char *const UNIT_NAMES[FAILURE_UNITS] = {"node", "host", "rack", "datacentre"};

static void describe_self(struct node *node, struct copies *copies, uint32_t place) {
    struct node_figures figures;
    node_figures(node, &figures);
    enum store_condition disk = store_condition(node_store(node));
    struct copies_member *self = &copies->members[place];
    self->serves = !figures.is_outvoted;
    self->takes_writes = disk == STORE_CONDITION_SOUND || disk == STORE_CONDITION_TROUBLED;
    self->takes_hints =
        copies_has_room_for_hints(figures.hint_bytes, node_configuration(node)->hint_bytes_max);
    copies_describe_node(copies, place, node);
}

static void describe_members(struct node *node, struct copies *copies) {
    for (uint32_t place = 0; place < copies->member_count; place++) {
        uint32_t member = members_at(node, place);
        copies->members[place].serves = node_neighbour(node, member).is_reached;
        copies->members[place].takes_writes = copies->members[place].takes_hints = true;
        if (member == node_self(node))
            describe_self(node, copies, place);
        else
            copies_describe_incomplete(copies, place, node, member);
    }
}

/* Returns where the margins end. */
static struct failure_margin *judge_unit(const struct node *node, const struct copies *copies,
                                         enum failure_unit unit, struct failure_margin *margin) {
    const struct node_config *config = node_configuration(node);
    for (uint32_t i = 0; i < config->keyspace_count; i++) {
        const struct keyspace_config *keyspace = &config->keyspaces[i];
        for (uint32_t loss = LOSES_READS; loss <= LOSES_WRITES; loss++) {
            struct tolerance tolerance = tolerance_of(copies, keyspace, unit, (enum loss)loss);
            *margin++ = (struct failure_margin){
                .keyspace = keyspace->name,
                .prefix = keyspace->prefix,
                .database_and_one = keyspace->database,
                .operation = loss == LOSES_READS ? "read" : "write",
                .unit = UNIT_NAMES[unit],
                .may_fail = (int64_t)tolerance.failures - 1,
            };
        }
    }
    return margin;
}

/* Members and keyspaces change only with the map. Before the first one, the placement can. */
static uint64_t digest_of(const struct node *node, const struct copies *copies) {
    size_t partitions = copies->ring.partition_count;
    const struct bytes parts[] = {
        bytes_of(copies->members, copies->member_count * sizeof *copies->members),
        bytes_of(copies->lacks, partitions * copies->member_count),
        bytes_of(copies->ring.preference, partitions * copies->ring.list_size * sizeof(uint16_t))};
    uint64_t digest = node_map_version(node);
    for (size_t i = 0; i < sizeof parts / sizeof parts[0]; i++)
        digest = hash64_seeded(parts[i], digest);
    for (uint32_t i = 0; i < copies->incomplete.count; i++) {
        const struct keyspace_incomplete *incomplete = &copies->incomplete.items[i];
        digest = hash64_seeded(incomplete->scope.prefix, digest + incomplete->scope.database);
        digest = hash64_seeded(bytes_of(incomplete->lacks, parts[1].size), digest);
    }
    return digest;
}

static void find(struct failure_margins *margins, const struct node *node,
                 const struct copies *copies) {
    struct failure_margin *end = margins->items;
    for (enum failure_unit unit = 0; unit < FAILURE_UNITS; unit++) {
        if (copies_have_unit(copies, unit))
            end = judge_unit(node, copies, unit, end);
    }
    margins->count = (uint32_t)(end - margins->items);
}

void failure_margins_update(struct failure_margins *margins, struct node *node) {
    struct copies copies;
    if (node_phase(node) != NODE_SERVING || !copies_init_as_node(&copies, node)) {
        margins->found_from = margins->count = 0;
        return;
    }
    describe_members(node, &copies);
    uint64_t digest = digest_of(node, &copies);
    if (digest != margins->found_from)
        find(margins, node, &copies);
    margins->found_from = digest;
    copies_deinit(&copies);
}
