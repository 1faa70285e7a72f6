/* input_queue: input that a session has taken from its client long before it can run it.
 *
 * A queue of pieces of one size. However long it grows, no byte is moved, and each piece is given
 * back as soon as it has been taken.
 *
 *     input_queue_add(&queue, bytes);
 *     struct bytes next = input_queue_peek(&queue, most);
 *     input_queue_consume(&queue, next.size);
 */
#ifndef DUNLIN_NODE_INPUT_QUEUE_H
#define DUNLIN_NODE_INPUT_QUEUE_H

#include "engine/base/bytes.h"

enum { INPUT_QUEUE_PIECE_BYTES = 64 << 10 };

struct input_queue_piece;

/* The zero value is empty. */
struct input_queue {
    struct input_queue_piece *first, *last;
    uint64_t held; /* bytes of memory; 0: it is empty */
};

void input_queue_deinit(struct input_queue *queue);
void input_queue_add(struct input_queue *queue, struct bytes bytes);
/* Returns the queue's next bytes, from one piece. The queue must not be empty. */
struct bytes input_queue_peek(const struct input_queue *queue, size_t most);
void input_queue_consume(struct input_queue *queue, size_t size);

#endif
