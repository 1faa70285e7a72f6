/* init_model: a member's file, which `dunlin init --join` uses as the model for new nodes' files.
 *
 * A new node gets every setting except those about one node, and except `members` and `keyspaces`,
 * which come from the cluster's map. So the new file has the operator's changes, and settings of
 * later releases.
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

/* Gives the plan the cluster's known nodes and the settings. The plan borrows from the model. */
MUST_USE bool init_model_read(struct init_model *model, const char *path, struct init_plan *plan);
void init_model_free(struct init_model *model);

#endif
