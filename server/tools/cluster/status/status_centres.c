#include "server/tools/cluster/status/status_centres.h"

#include "engine/base/memory.h"
#include "engine/base/min_max.h"

#include <string.h>

static struct centre_stop *find_stop(const struct centre_stops *stops, const char *name) {
    for (uint32_t i = 0; i < stops->list.count; i++) {
        if (strcmp(stops->list.items[i].name, name) == 0)
            return &stops->list.items[i];
    }
    return NULL;
}

static bool serves_in(const struct cluster_view *view, const char *centre) {
    for (uint32_t i = 0; i < view->node_count; i++) {
        if (view->copies.members[i].serves && strcmp(view->nodes[i].datacentre, centre) == 0)
            return true;
    }
    return false;
}

/* The view counts a node that is cut off as failed, but it serves with those that it reaches. */
static uint32_t stopped_beyond_cut(const struct cluster_view *view,
                                   const struct keyspace_config *keyspace, enum loss loss,
                                   uint32_t member) {
    struct copies side = view->copies;
    side.members = memory_allocate(view->node_count * sizeof *side.members);
    for (uint32_t i = 0; i < view->node_count; i++) {
        bool is_linked = cluster_view_told(view, member, i)->is_reached &&
                         cluster_view_told(view, i, member)->is_reached;
        side.members[i] = view->copies.members[i];
        side.members[i].serves |= view->nodes[i].state == STATE_CUT_OFF;
        side.members[i].serves &= i == member || is_linked;
    }
    uint32_t partitions = tolerance_stopped_at(&side, keyspace, loss, member);
    memory_release(side.members);
    return partitions;
}

/* Of a data centre whose nodes are all cut off, the node that serves most counts. */
static void add_node(struct centre_stops *stops, const struct cluster_view *view,
                     const struct keyspace_config *keyspace, enum loss loss, uint32_t member) {
    const struct node_view *node = &view->nodes[member];
    struct centre_stop *known = find_stop(stops, node->datacentre);
    uint32_t partitions;
    if (view->copies.members[member].serves && known == NULL)
        partitions = tolerance_stopped_at(&view->copies, keyspace, loss, member);
    else if (node->state == STATE_CUT_OFF && !serves_in(view, node->datacentre))
        partitions = stopped_beyond_cut(view, keyspace, loss, member);
    else
        return;
    if (known == NULL)
        *LIST_ADD(&stops->list) = (struct centre_stop){node->datacentre, partitions};
    else
        known->partitions = min_u32(known->partitions, partitions);
}

struct centre_stops status_centres_find(const struct cluster_view *view,
                                        const struct keyspace_verdict *keyspace, enum loss loss) {
    struct centre_stops stops = {0};
    if (loss == LOSES_COPIES || keyspace->now[FAILS_NODE][loss].failures > 0)
        return stops;
    for (uint32_t i = 0; i < view->node_count; i++)
        add_node(&stops, view, &keyspace->config, loss, view->by_name[i]);
    for (uint32_t i = 0; i < stops.list.count; i++)
        stops.differ |= stops.list.items[i].partitions != stops.list.items[0].partitions;
    return stops;
}

bool status_centres_differ(const struct cluster_view *view, const struct keyspace_verdict *keyspace,
                           enum loss loss) {
    struct centre_stops stops = status_centres_find(view, keyspace, loss);
    bool differ = stops.differ;
    LIST_DEINIT(&stops.list);
    return differ;
}
