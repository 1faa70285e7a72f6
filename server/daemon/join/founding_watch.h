/* founding_watch: carries the founding mark (server/offline/mark_file.h) to the engine.
 *
 *     no mark --> the node waits, and the command is logged --`serve --found`--> marked
 *     marked --the node is confirmed, and that is durable--> the file is removed
 *
 *     node_config.lacks_mark = !founding_is_allowed(&config);
 *     timeout.brings_mark = founding_watch_finds_mark(&config, node);
 *     founding_watch_follow(&watch, &config, node);     // after each step, until is_done
 */
#ifndef DUNLIN_SERVER_FOUNDING_WATCH_H
#define DUNLIN_SERVER_FOUNDING_WATCH_H

#include "server/daemon/config/server_config.h"

struct founding_watch {
    bool has_advised, is_done;
};

/* Turns the ticket of `dunlin init` beside the file at `path` into a mark. `path` may be null.
 * False if there is a ticket and the mark cannot be set. */
MUST_USE bool founding_use_ticket(const struct server_config *config, const char *path,
                                  struct buffer *problem);
bool founding_is_allowed(const struct server_config *config);
bool founding_watch_finds_mark(const struct server_config *config, const struct node *node);
void founding_watch_follow(struct founding_watch *watch, const struct server_config *config,
                           const struct node *node);

#endif
