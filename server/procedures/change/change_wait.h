/* change_wait: how far the moves of partitions are, until there are none.
 *
 *     AWAIT(have_moved = change_wait(tool, &client, duration_of_seconds(300)));
 *     if (!have_moved)
 *         puts(client.node.problem.sentence);              // "n5 does not answer, and ..."
 */
#ifndef DUNLIN_SERVER_CHANGE_WAIT_H
#define DUNLIN_SERVER_CHANGE_WAIT_H

#include "engine/base/units.h"
#include "server/procedures/core/change_client.h"

/* Tells the progress on standard error. False when the time is over, or no node answers any more.
 * Without a patience (0), it waits for as long as it takes. */
bool change_wait(struct tool *tool, struct change_client *client, struct duration patience);
/* Fills an empty buffer with lines about what the moves of the client's map wait for, if any. */
void change_wait_explain(struct tool *tool, struct change_client *client, struct buffer *to);

#endif
