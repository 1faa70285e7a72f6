/* loss_acceptance: asks the nodes to go on without the losses that one view has, and no others.
 *
 *     struct loss_acceptance work = {.access = access};
 *     AWAIT(answers = loss_acceptance_describe(tool, &work));
 *     AWAIT(answers = loss_acceptance_take_view(tool, &work, &work.shown));
 *     AWAIT(code = loss_acceptance_send(tool, &work, &work.shown));
 *     loss_acceptance_deinit(&work);
 *
 * A function that fails has said why on standard error.
 */
#ifndef DUNLIN_SERVER_LOSS_ACCEPTANCE_H
#define DUNLIN_SERVER_LOSS_ACCEPTANCE_H

#include "server/procedures/view/cluster_view.h"

enum { EXIT_GOES_ON = 3, EXIT_NEW_LOSS = 4 };

struct keyspace_names {
    char **items;
    int count;
};

struct loss_acceptance {
    const struct cluster_access *access;
    struct keyspace_names keyspaces; /* none: all */
    /* The nodes describe their losses before the view that is shown, so that has them all. */
    struct cluster_view described, shown;
    struct description *descriptions; /* by the nodes of `described` */
};

MUST_USE bool loss_acceptance_describe(struct tool *tool, struct loss_acceptance *work);
MUST_USE bool loss_acceptance_take_view(struct tool *tool, const struct loss_acceptance *work,
                                        struct cluster_view *view);
/* One request to each node that reports a loss in `view`. Returns an exit code. */
int loss_acceptance_send(struct tool *tool, const struct loss_acceptance *work,
                         const struct cluster_view *view);
/* Whether the view has no loss in the chosen keyspaces. */
bool loss_acceptance_is_over(const struct loss_acceptance *work, const struct cluster_view *view);
bool loss_acceptance_keyspace_has_name(const struct cluster_view *view, uint32_t keyspace,
                                       const char *name);
void loss_acceptance_deinit(struct loss_acceptance *work);

#endif
