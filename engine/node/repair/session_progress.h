/* session_progress: keeps an anti-entropy session alive while either side advances, and tells
 * operators how much is left.
 *
 * Reading large leaves from a slow disk can take longer than the initiator waits in silence. So
 * each side counts its reads, and the responder reports every few seconds that it has made more. A
 * disk that hangs makes none, and the session times out.
 * A wait for `repair_rate` counts as progress.
 *
 *     session_progress_beat(node);       // with each heartbeat
 */
#ifndef DUNLIN_NODE_SESSION_PROGRESS_H
#define DUNLIN_NODE_SESSION_PROGRESS_H

#include <stdint.h>

struct node;

struct session_backlog {
    uint64_t trees, leaves;
};

void session_progress_beat(struct node *node);
/* Leaves out sessions that have just begun, as those of a healthy cluster have. */
struct session_backlog session_progress_backlog(const struct node *node);

#endif
