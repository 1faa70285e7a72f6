#include "server/daemon/monitor/failure_margins.h"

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
    self->lacks_floor = !figures.floor_is_valid;
    for (uint32_t i = 0; i < copies->ring.partition_count; i++)
        *copies_lack(copies, i, place) =
            node_holds_partition(node, (uint16_t)i) ? 0 : COPY_NOT_HELD;
}

static void describe_members(struct node *node, struct copies *copies) {
    for (uint32_t place = 0; place < copies->member_count; place++) {
        uint32_t member = members_at(node, place);
        copies->members[place].serves = node_neighbour(node, member).is_reached;
        copies->members[place].takes_writes = copies->members[place].takes_hints = true;
        if (member == node_self(node))
            describe_self(node, copies, place);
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
                .operation = loss == LOSES_READS ? "read" : "write",
                .unit = UNIT_NAMES[unit],
                .may_fail = (int64_t)tolerance.failures - 1,
            };
        }
    }
    return margin;
}

uint32_t failure_margins_find(struct node *node,
                              struct failure_margin margins[FAILURE_MARGINS_MAX]) {
    struct copies copies;
    if (node_phase(node) != NODE_SERVING || !copies_init_as_node(&copies, node))
        return 0;
    describe_members(node, &copies);
    struct failure_margin *end = margins;
    for (enum failure_unit unit = 0; unit < FAILURE_UNITS; unit++) {
        if (copies_have_unit(&copies, unit))
            end = judge_unit(node, &copies, unit, end);
    }
    copies_deinit(&copies);
    return (uint32_t)(end - margins);
}
