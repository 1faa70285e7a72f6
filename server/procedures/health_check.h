/* health_check: `dunlin cluster health`, between reading its options and printing its verdict.
 *
 *     AWAIT(code = health_check(tool, &options, false, &view));
 *     cluster_view_free(&view);
 */
#ifndef DUNLIN_SERVER_HEALTH_CHECK_H
#define DUNLIN_SERVER_HEALTH_CHECK_H

#include "server/procedures/view/cluster_view.h"

/* Returns the exit code, and leaves the view that it rests on. With `waits` in the options, it
 * looks again until another node may fail. */
int health_check(struct tool *tool, const struct cluster_options *options, bool is_by_host,
                 struct cluster_view *view);

#endif
