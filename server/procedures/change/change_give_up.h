/* change_give_up: which dead leaving nodes a commit gives up, and what it tells the operator.
 *
 *     AWAIT(change_give_up_ask(tool, &give_up, &client, verdict_time, &decision.survey));
 *     AWAIT(is_done = change_client_edit(tool, &client, change_commit, &decision));
 *     if (is_done)
 *         change_give_up_tell(tool, &give_up, client.map);
 *     change_give_up_deinit(&give_up);
 */
#ifndef DUNLIN_SERVER_CHANGE_GIVE_UP_H
#define DUNLIN_SERVER_CHANGE_GIVE_UP_H

#include "engine/cluster/give_up.h"
#include "server/procedures/core/change_client.h"

/* What the command gives as `verdict_time`: twice the time of the default failure detector. */
enum { CHANGE_VERDICT_SECONDS = 15 };

struct given_up {
    uint64_t id;
    char name[MAP_NAME_MAX + 1];
};

struct change_give_up {
    LIST_OF(struct given_up) due;
};

/* Fills the empty survey for a commit of the client's map. When a leaving node has only just fallen
 * silent, this waits up to `verdict_time` until the node is back or the cluster calls it dead. */
void change_give_up_ask(struct tool *tool, struct change_give_up *give_up,
                        struct change_client *client, struct duration verdict_time,
                        struct give_up_survey *survey);
/* Names on standard error the nodes of `due` that this map has given up. */
void change_give_up_tell(const struct tool *tool, const struct change_give_up *give_up,
                         const struct cluster_map *map);
void change_give_up_deinit(struct change_give_up *give_up);

#endif
