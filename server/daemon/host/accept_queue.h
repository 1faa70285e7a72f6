/* accept_queue: accepted sockets that wait for their TLS handshake, and are no links yet.
 *
 * In a long queue, the oldest client is about to give up: its handshake would be wasted, and it
 * would come again. Served in order, nobody gets in. So the newest goes first, except that every
 * eighth turn is the oldest's, which lets patient clients in too.
 *
 *     accept_queue_add(&queue, &(struct accepted){descriptor, remote});
 *     if (queue.sockets.count > 0) ... accept_queue_take(&queue)
 */
#ifndef DUNLIN_SERVER_ACCEPT_QUEUE_H
#define DUNLIN_SERVER_ACCEPT_QUEUE_H

#include "engine/base/list.h"

#include <sys/socket.h>

enum { ACCEPT_QUEUE_MAX = 4096 };

struct accepted {
    int descriptor;
    struct sockaddr_storage remote;
};

struct accept_queue {
    LIST_OF(struct accepted) sockets; /* The oldest comes first. */
    uint32_t turns;
    uint64_t next_sweep; /* in milliseconds */
};

/* The queue owns the descriptor until it is taken. */
void accept_queue_add(struct accept_queue *queue, const struct accepted *socket);
struct accepted accept_queue_take(struct accept_queue *queue);
/* Closes the sockets of TLS clients that have left, at most ten times a second. Returns how
 * many. */
uint32_t accept_queue_sweep(struct accept_queue *queue, uint64_t now_milliseconds);
/* Closes all sockets. The queue is empty afterwards. */
void accept_queue_deinit(struct accept_queue *queue);

#endif
