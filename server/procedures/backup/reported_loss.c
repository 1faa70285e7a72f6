#include "server/procedures/backup/reported_loss.h"

#include "engine/base/min_max.h"
#include "server/procedures/view/loss_lines.h"

static uint64_t count_lost_partitions(const struct cluster_view *view) {
    uint64_t count = 0;
    for (uint32_t partition = 0; partition < view->partition_count; partition++) {
        bool is_lost = false;
        for (uint32_t i = 0; i < view->keyspace_count; i++)
            is_lost |= verdict_is_lost(&view->copies, keyspace_scope(&view->keyspaces[i].config),
                                       partition);
        count += is_lost;
    }
    return count;
}

/* A member's own count stands if `status` cannot reach it, or the loss has been accepted since. */
uint64_t reported_loss_find(struct tool *tool, const struct member_links *links) {
    const struct cluster_access *access = links->client.access;
    uint64_t lost = 0, incomplete = 0;
    for (uint32_t i = 0; i < links->count; i++) {
        lost = max_u64(lost, links->items[i].info.partitions_with_losses.number);
        incomplete += links->items[i].info.partitions_with_holes.number;
    }
    if (lost + incomplete == 0)
        return 0;
    STEPS(struct cluster_view view;) {
        AWAIT(cluster_view_take(tool, &my->view, access->addresses, access->count));
    }
    lost = max_u64(lost, count_lost_partitions(&my->view));
    if (lost > 0)
        (void)tool_say(tool, "the cluster reports a loss of data, so keys may be missing or older");
    (void)status_lost_keyspaces_print(tool->err, &my->view);
    cluster_view_free(&my->view);
    return lost;
}
