#include "server/tools/cluster/status/status_centres.h"

#include <string.h>

static bool is_listed(const struct centre_stops *stops, const char *name) {
    for (uint32_t i = 0; i < stops->list.count; i++) {
        if (strcmp(stops->list.items[i].name, name) == 0)
            return true;
    }
    return false;
}

struct centre_stops status_centres_find(const struct cluster_view *view,
                                        const struct keyspace_verdict *keyspace, enum loss loss) {
    struct centre_stops stops = {0};
    if (loss == LOSES_COPIES || keyspace->config.centres.count == 0 ||
        keyspace->now[FAILS_NODE][loss].failures > 0)
        return stops;
    for (uint32_t i = 0; i < view->node_count; i++) {
        uint32_t member = view->by_name[i];
        const char *name = view->nodes[member].datacentre;
        if (!view->copies.members[member].serves || is_listed(&stops, name))
            continue;
        uint32_t partitions = tolerance_stopped_at(&view->copies, &keyspace->config, loss, member);
        *LIST_ADD(&stops.list) = (struct centre_stop){name, partitions};
        stops.differ |= partitions != stops.list.items[0].partitions;
    }
    return stops;
}

bool status_centres_differ(const struct cluster_view *view, const struct keyspace_verdict *keyspace,
                           enum loss loss) {
    struct centre_stops stops = status_centres_find(view, keyspace, loss);
    bool differ = stops.differ;
    LIST_DEINIT(&stops.list);
    return differ;
}
