#include "server/tools/backup/reported_loss.h"

#include "engine/base/min_max.h"
#include "server/client/socket_driver.h"
#include "server/procedures/view/loss_lines.h"
#include "server/tools/backup/transfer.h"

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
uint64_t reported_loss_find(const struct member_links *links) {
    uint64_t lost = 0, holes = 0;
    for (uint32_t i = 0; i < links->count; i++) {
        if (links->items[i].info == NULL)
            continue;
        lost = max_u64(lost, info_number(links->items[i].info, "partitions_with_losses"));
        holes += info_number(links->items[i].info, "partitions_with_holes");
    }
    if (lost + holes == 0)
        return 0;
    struct cluster_view view;
    DRIVE_VOID(cluster_view_take(tool, &view, links->client.access->addresses,
                                 links->client.access->count));
    lost = max_u64(lost, count_lost_partitions(&view));
    if (lost > 0)
        (void)transfer_say("the cluster reports a loss of data, so keys may be missing or older");
    (void)status_lost_keyspaces_print(stderr, &view);
    cluster_view_free(&view);
    return lost;
}
