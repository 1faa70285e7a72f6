#include "server/daemon/monitor/failure_margins.h"

#include "engine/base/memory.h"
#include "engine/node/core/view.h"

static const char *const UNIT_NAMES[FAILURE_UNITS] = {"node", "host", "rack", "datacentre"};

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

/* A unit has the index of its first member. */
static uint32_t unit_of(const struct node *node, uint32_t member, enum failure_unit unit) {
    uint32_t first = 0;
    while (members_next(node, &first) &&
           !fail_together(node_member(node, first), node_member(node, member), unit))
        first++;
    return first;
}

/* By member index, where members that have left leave gaps. */
static struct copies_member *describe_members(struct node *node, uint32_t places,
                                              uint32_t unit_counts[FAILURE_UNITS]) {
    struct copies_member *members = memory_allocate_zeroed(places, sizeof *members);
    for (uint32_t i = 0; members_next(node, &i); i++) {
        members[i].serves = node_neighbour(node, i).is_reached;
        members[i].takes_writes = true;
        for (uint32_t unit = 0; unit < FAILURE_UNITS; unit++) {
            members[i].units[unit] = unit_of(node, i, (enum failure_unit)unit);
            unit_counts[unit] += members[i].units[unit] == i;
        }
    }
    struct node_figures figures;
    node_figures(node, &figures);
    enum store_condition disk = store_condition(node_store(node));
    struct copies_member *self = &members[node_self(node)];
    self->serves = !figures.is_outvoted;
    self->takes_writes = disk == STORE_CONDITION_SOUND || disk == STORE_CONDITION_TROUBLED;
    self->lacks_floor = !figures.floor_is_valid;
    return members;
}

static bool *describe_holdings(const struct node *node, const struct copies *copies) {
    bool *holds = memory_allocate((size_t)copies->partition_count * copies->list_size);
    uint32_t self = node_self(node);
    for (size_t partition = 0, at = 0; partition < copies->partition_count; partition++) {
        for (uint32_t i = 0; i < copies->list_size; i++, at++)
            holds[at] =
                copies->preference[at] != self || node_holds_partition(node, (uint16_t)partition);
    }
    return holds;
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
    if (node_phase(node) != NODE_SERVING)
        return 0;
    const struct ring *ring = node_ring(node);
    struct copies copies = {.partition_count = ring->partition_count,
                            .list_size = ring->list_size,
                            .preference = ring_preference(ring, 0)};
    for (uint32_t i = 0; members_next(node, &i); i++)
        copies.member_count = i + 1;
    uint32_t counts[FAILURE_UNITS] = {0};
    struct copies_member *members = describe_members(node, copies.member_count, counts);
    bool *holds = describe_holdings(node, &copies);
    copies.members = members;
    copies.holds = holds;
    struct failure_margin *end = judge_unit(node, &copies, FAILS_NODE, margins);
    for (uint32_t unit = FAILS_HOST, smaller = counts[FAILS_NODE]; unit < FAILURE_UNITS; unit++) {
        if (counts[unit] > 1 && counts[unit] < smaller)
            end = judge_unit(node, &copies, (enum failure_unit)unit, end);
        smaller = counts[unit] > 1 ? counts[unit] : smaller;
    }
    memory_release(holds);
    memory_release(members);
    return (uint32_t)(end - margins);
}
