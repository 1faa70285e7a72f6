/* upgrade_run: `dunlin cluster upgrade`, between reading its options and printing its outcome.
 *
 *     struct upgrade upgrade = {.client = {.access = &options.access}, .kept = &kept};
 *     AWAIT(upgrade_run(tool, &upgrade, &options, false));
 *     if (upgrade.outcome == UPGRADE_RAISED) ...
 *     upgrade_deinit(&upgrade);
 */
#ifndef DUNLIN_SERVER_UPGRADE_RUN_H
#define DUNLIN_SERVER_UPGRADE_RUN_H

#include "server/procedures/core/change_client.h"
#include "server/procedures/upgrade_notice.h"
#include "server/procedures/view/cluster_view.h"

enum upgrade_outcome {
    UPGRADE_NEWEST,
    UPGRADE_READY,
    UPGRADE_RAISED,
    UPGRADE_NOT_READY,
    UPGRADE_FAILED
};

/* The names of the keyspaces that keep `dw: 0`. */
struct kept_keyspaces {
    struct bytes names[MAP_KEYSPACES_MAX];
    uint32_t count;
};

struct upgrade {
    struct change_client client;
    struct cluster_view view;
    uint32_t before; /* the version that the map had */
    uint32_t target; /* the newest that this program and some member speak */
    bool went_by_files;
    const struct kept_keyspaces *kept;
    struct upgrade_notice notice;
    enum upgrade_outcome outcome;
};

void upgrade_run(struct tool *tool, struct upgrade *upgrade, const struct cluster_options *options,
                 bool only_checks);
void upgrade_deinit(struct upgrade *upgrade);
/* Whether this node of the view keeps the version from being raised. */
bool upgrade_waits_for(const struct upgrade *upgrade, uint32_t node);
/* Whether the keyspaces have yet to get all their new settings. */
bool upgrade_changes_keyspaces(const struct upgrade *upgrade);

#endif
