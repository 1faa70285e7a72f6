/* repair_plan: what a repair would keep of a damaged store, and which keys would be lost. It
 * changes no file.
 *
 *     files + last good manifest --> the state of a new manifest, files to put aside
 *
 *     struct repair repair = {.stopped = &stopped, .found = &found, ...};
 *     store_check(&stopped, &found, &repair.report);
 *     repair_plan(&repair);
 */
#ifndef DUNLIN_SERVER_REPAIR_PLAN_H
#define DUNLIN_SERVER_REPAIR_PLAN_H

#include "server/offline/stopped_store.h"
#include "server/tools/store/repair_report.h"
#include "server/tools/store/store_report.h"

struct repair {
    struct stopped_store *stopped;
    struct found_manifest *found;
    struct store_report report;
    struct manifest_state state; /* of the new manifest */
    struct file_id *aside;       /* room for one more than the store has files */
    uint32_t aside_count;
    bool rescues_values; /* a damaged value table stays until its sound values have moved */
    struct repair_report said;
};

void repair_plan(struct repair *repair);

#endif
