/* change_run: each of the commands that change a running cluster, once its options are read.
 *
 *     struct change_options options = {.request = {.kind = MAP_REMOVE, .name = "n1"}, .now = true};
 *     if (change_client_read(&options.client)) code = change_run_stage(&options);
 */
#ifndef DUNLIN_SERVER_CHANGE_RUN_H
#define DUNLIN_SERVER_CHANGE_RUN_H

#include "server/client/change_client.h"
#include "server/tools/cluster/change/change_stage.h"
#include "server/tools/cluster/view/cluster_options.h"

enum { EXIT_STILL_MOVES = 3 };

struct change_options {
    struct cluster_options common;
    struct change_client client; /* has the map */
    struct change_request request;
    const char *heir; /* of --move-to; null: none */
    bool now, forces, accepts_loss, is_by_host;
};

/* They return the exit code. */
int change_run_stage(struct change_options *options);
int change_run_plan(struct change_options *options);
int change_run_commit(struct change_options *options);
int change_run_cancel(struct change_options *options);

#endif
