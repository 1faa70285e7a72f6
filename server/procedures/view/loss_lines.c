#include "server/procedures/view/loss_lines.h"

bool status_lost_keyspaces_print(FILE *file, const struct cluster_view *view) {
    bool has_any = false;
    for (uint32_t i = 0; i < view->keyspace_count; i++) {
        const struct keyspace_verdict *keyspace = &view->keyspaces[i];
        if (keyspace->lost_partitions == 0)
            continue;
        (void)fprintf(file, "Keyspace %.*s may have lost writes to up to %.3g %% of its keys.\n",
                      (int)keyspace->config.name.size, (const char *)keyspace->config.name.data,
                      100.0 * keyspace->lost_partitions / view->partition_count);
        has_any = true;
    }
    return has_any;
}

bool status_losses_print(FILE *file, const struct cluster_view *view) {
    bool has_any = status_lost_keyspaces_print(file, view);
    for (uint32_t i = 0; i < view->node_count; i++) {
        const struct node_view *node = &view->nodes[i];
        if (node->partitions_with_losses > 0)
            (void)fprintf(
                file,
                "%s: has lost data in %llu of its partitions, and too few other replicas are "
                "intact there\n",
                node->name, (unsigned long long)node->partitions_with_losses);
        if (node->damages_lost > 0)
            (void)fprintf(file, "%s: no other node has all that its disk has lost\n", node->name);
        if (node->blocks_bad > 0)
            (void)fprintf(
                file, "%s: cannot read %llu of its blocks, and others cannot replace them now\n",
                node->name, (unsigned long long)node->blocks_bad);
        has_any |= node_view_has_lost(node);
    }
    return has_any;
}
