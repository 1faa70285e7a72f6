/* change_run: each of the commands that change a running cluster, once its options are read.
 *
 *     struct change_options options = {.request = {.kind = MAP_REMOVE, .name = "n1"}, .now = true};
 *     AWAIT(has_map = change_client_read(tool, &options.client));
 *     if (has_map)
 *         AWAIT(code = change_run_stage(tool, &options));
 */
#ifndef DUNLIN_SERVER_CHANGE_RUN_H
#define DUNLIN_SERVER_CHANGE_RUN_H

#include "server/procedures/change/change_give_up.h"
#include "server/procedures/change/change_stage.h"
#include "server/procedures/core/change_client.h"

enum { EXIT_STILL_MOVES = 3 };

struct change_options {
    struct cluster_options common;
    struct change_client client; /* has the map */
    struct change_request request;
    const char *heir; /* of --move-to; null: none */
    struct duration verdict_time; /* change_give_up.h */
    bool now, forces, accepts_loss, is_by_host;
};

/* They return the exit code. */
int change_run_stage(struct tool *tool, struct change_options *options);
int change_run_plan(struct tool *tool, struct change_options *options);
int change_run_commit(struct tool *tool, struct change_options *options);
int change_run_cancel(struct tool *tool, struct change_options *options);
/* The end of a command that has committed: with --wait, until the partitions have moved. */
int change_run_wait(struct tool *tool, struct change_options *options);

#endif
