/* init_model: the file of a member, after which `dunlin init --join` writes those of new nodes.
 *
 * A new node gets all of it but what is about one node, and but `members` and `keyspaces`, which it
 * takes from the cluster's map. So it has the operator's changes, and settings of later releases.
 *
 *     struct init_model model;
 *     if (init_model_read(&model, "shop/n1.yaml", &plan)) ...   // says why on standard error
 *     init_model_free(&model);
 */
#ifndef DUNLIN_SERVER_INIT_MODEL_H
#define DUNLIN_SERVER_INIT_MODEL_H

#include "server/tools/init_plan.h"

struct init_model {
    struct config_file *file;
    char *directory; /* where the file lies */
    char *data;      /* the directory above the member's data */
    struct buffer shared;
};

/* Gives the plan the nodes that the cluster is known to have, and the settings. It borrows them. */
MUST_USE bool init_model_read(struct init_model *model, const char *path, struct init_plan *plan);
void init_model_free(struct init_model *model);

#endif
