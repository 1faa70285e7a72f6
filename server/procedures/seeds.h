/* seeds: which nodes to ask, for commands that look again and again. After the first time these are
 * also nodes that served then, because the one that was named may be down now.
 *
 *     struct seeds seeds = {.access = &options.access};
 *     for (;;) {
 *         struct cluster_view view;
 *         AWAIT(seeds_ask(tool, &seeds, &view));
 *         ...
 *         cluster_view_free(&view);
 *     }
 *     seeds_free(&seeds);
 */
#ifndef DUNLIN_SERVER_SEEDS_H
#define DUNLIN_SERVER_SEEDS_H

#include "server/procedures/view/cluster_view.h"

enum { SEEDS_LEARNED_MAX = 3 };

struct seeds {
    const struct cluster_access *access;
    char *learned[SEEDS_LEARNED_MAX];
    uint32_t learned_count;
};

void seeds_ask(struct tool *tool, struct seeds *seeds, struct cluster_view *view);
void seeds_free(struct seeds *seeds);

#endif
