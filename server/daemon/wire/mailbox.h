/* mailbox: messages for one thread's libuv loop, from other threads, in batches.
 *
 *     mailbox_gather(&batch, &message);        // the sender, often: no lock
 *     mailbox_post(&mailbox, &batch);          // once in a turn: a lock, and at most one wake-up
 *         -> the receiver takes each message, in the order of its sender
 *
 * A mailbox has no bound of its own. WIRE_ALLOW bounds input, and the node bounds its output.
 */
#ifndef DUNLIN_SERVER_MAILBOX_H
#define DUNLIN_SERVER_MAILBOX_H

#include "server/daemon/wire/wire_message.h"

#include <pthread.h>
#include <uv.h>

struct mailbox {
    pthread_mutex_t lock;
    struct buffer posted; /* under the lock */
    struct buffer taken;  /* used only by the receiver */
    struct wire_receiver receiver;
    /* An eventfd. With uv_async_t the receiver spins while a sender is preempted in its call. */
    int bell;
    uv_poll_t poll;
};

/* Returns 0 or one of libuv's errors. The owner of the loop closes `poll` before the deinit. */
MUST_USE int mailbox_init(struct mailbox *mailbox, uv_loop_t *loop, struct wire_receiver receiver);
void mailbox_deinit(struct mailbox *mailbox);

void mailbox_gather(struct buffer *batch, const struct wire_message *message);
/* Leaves the batch empty. */
void mailbox_post(struct mailbox *mailbox, struct buffer *batch);
/* Makes the receiver's loop take a turn. */
void mailbox_ring(struct mailbox *mailbox);
/* Delivers the posted messages now, without waiting for the loop. For the receiver's thread. */
void mailbox_take(struct mailbox *mailbox);

#endif
