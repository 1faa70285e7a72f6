/* upgrade_notice: what raising the cluster's version changes for clients, and what that costs.
 * `dunlin cluster upgrade` says so before it acts.
 *
 *     if (upgrade_notice_write(&notice, map, keep_dw, keep_count, &problem))
 *         upgrade_notice_print(stdout, &notice);
 *     upgrade_notice_deinit(&notice);
 */
#ifndef DUNLIN_SERVER_UPGRADE_NOTICE_H
#define DUNLIN_SERVER_UPGRADE_NOTICE_H

#include "engine/cluster/map/cluster_map.h"
#include "server/text/json_values.h"

struct upgrade_notice {
    struct buffer paragraphs; /* each ends with a zero byte */
};

/* False, with a sentence, if `keep_dw` names no keyspace, or one that must sync. */
MUST_USE bool upgrade_notice_write(struct upgrade_notice *notice, const struct map_contents *map,
                                   const struct bytes *keep_dw, uint32_t keep_count,
                                   struct buffer *problem);
void upgrade_notice_print(FILE *file, const struct upgrade_notice *notice);
/* A list of the paragraphs. It is empty if nothing was written. */
json_t *upgrade_notice_json(const struct upgrade_notice *notice);
void upgrade_notice_deinit(struct upgrade_notice *notice);

#endif
