#include "server/procedures/change/loss_comparison.h"

enum { LOST = COPY_IS_HOPELESS | COPY_IS_LOST };

static uint8_t lack_of(const struct cluster_view *view, uint32_t node, struct key_scope keyspace,
                       uint32_t partition) {
    const uint8_t *incomplete = copies_incomplete_of(&view->copies, keyspace);
    if (incomplete == NULL || node == view->node_count || partition >= view->partition_count)
        return 0;
    return incomplete[(size_t)partition * view->node_count + node];
}

bool losses_meet_keyspace(const struct cluster_view *view, uint32_t node, uint32_t keyspace) {
    struct key_scope scope = keyspace_scope(&view->keyspaces[keyspace].config);
    for (uint32_t i = 0; i < view->partition_count; i++) {
        if ((lack_of(view, node, scope, i) & LOST) != 0)
            return true;
    }
    return false;
}

/* A node with an incomplete range that has restarted may be on another disk. */
static bool lacks_more(const struct cluster_view *shown, const struct cluster_view *now,
                       struct key_scope keyspace, uint32_t partition) {
    for (uint32_t i = 0; i < now->node_count; i++) {
        if (lack_of(now, i, keyspace, partition) == 0)
            continue;
        uint32_t before = cluster_view_find(shown, now->nodes[i].name);
        if (before == shown->node_count ||
            now->nodes[i].uptime_seconds < shown->nodes[before].uptime_seconds)
            return true;
        if (lack_of(shown, before, keyspace, partition) == 0 &&
            shown->nodes[before].blocks_bad == 0)
            return true;
    }
    return false;
}

static bool has_more_damage(const struct node_view *then, const struct node_view *now) {
    return now->blocks_bad > then->blocks_bad ||
           now->damages + now->blocks_bad > then->damages + then->blocks_bad ||
           (then->blocks_bad == 0 && now->damages_lost > then->damages_lost);
}

bool losses_have_grown(const struct cluster_view *shown, const struct cluster_view *now,
                       uint32_t node) {
    uint32_t before = cluster_view_find(shown, now->nodes[node].name);
    if (before == shown->node_count || has_more_damage(&shown->nodes[before], &now->nodes[node]))
        return true;
    bool had_blocks = shown->nodes[before].blocks_bad > 0;
    bool had_loss = node_view_has_lost(&shown->nodes[before]);
    for (uint32_t i = 0; i < now->keyspace_count; i++) {
        struct key_scope scope = keyspace_scope(&now->keyspaces[i].config);
        for (uint32_t partition = 0; partition < now->partition_count; partition++) {
            bool was_lost = (lack_of(shown, before, scope, partition) & LOST) != 0;
            had_loss |= was_lost;
            if ((lack_of(now, node, scope, partition) & LOST) != 0 &&
                (!(was_lost || had_blocks) || lacks_more(shown, now, scope, partition)))
                return true;
        }
    }
    return !had_loss;
}
