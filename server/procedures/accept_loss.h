/* accept_loss: `dunlin cluster accept-loss`, once its options are read. It shows the losses that
 * the nodes report, and has them go on without exactly those.
 *
 *     struct accept_loss request = {.access = &access, .is_sure = true};
 *     AWAIT(code = accept_loss_run(tool, &request));
 */
#ifndef DUNLIN_SERVER_ACCEPT_LOSS_H
#define DUNLIN_SERVER_ACCEPT_LOSS_H

#include "server/procedures/change/loss_acceptance.h"

struct accept_loss {
    const struct cluster_access *access;
    struct keyspace_names keyspaces; /* none: all */
    bool is_sure;                    /* --yes */
    const char *unknown;             /* set to one of `keyspaces` that the cluster does not have */
};

/* Returns the exit code. */
int accept_loss_run(struct tool *tool, struct accept_loss *request);

#endif
