#include "engine/node/client/session/input_queue.h"

#include "engine/base/memory.h"

struct input_queue_piece {
    struct input_queue_piece *next;
    size_t from, to;
    uint8_t bytes[INPUT_QUEUE_PIECE_BYTES];
};

static void add_piece(struct input_queue *queue) {
    struct input_queue_piece *piece = memory_allocate(sizeof *piece);
    piece->next = NULL;
    piece->from = piece->to = 0;
    *(queue->last == NULL ? &queue->first : &queue->last->next) = piece;
    queue->last = piece;
    queue->held += INPUT_QUEUE_PIECE_BYTES;
}

static void release_first(struct input_queue *queue) {
    struct input_queue_piece *piece = queue->first;
    queue->first = piece->next;
    if (queue->first == NULL)
        queue->last = NULL;
    queue->held -= INPUT_QUEUE_PIECE_BYTES;
    memory_release(piece);
}

void input_queue_deinit(struct input_queue *queue) {
    while (queue->first != NULL)
        release_first(queue);
}

void input_queue_add(struct input_queue *queue, struct bytes bytes) {
    while (bytes.size > 0) {
        if (queue->last == NULL || queue->last->to == INPUT_QUEUE_PIECE_BYTES)
            add_piece(queue);
        struct input_queue_piece *piece = queue->last;
        size_t room = INPUT_QUEUE_PIECE_BYTES - piece->to;
        size_t size = bytes.size < room ? bytes.size : room;
        memcpy(piece->bytes + piece->to, bytes.data, size);
        piece->to += size;
        bytes = bytes_slice(bytes, size, bytes.size - size);
    }
}

struct bytes input_queue_peek(const struct input_queue *queue, size_t most) {
    const struct input_queue_piece *piece = queue->first;
    CHECK(piece != NULL);
    size_t size = piece->to - piece->from;
    return bytes_of(piece->bytes + piece->from, size < most ? size : most);
}

void input_queue_consume(struct input_queue *queue, size_t size) {
    struct input_queue_piece *piece = queue->first;
    CHECK(piece != NULL && size <= piece->to - piece->from);
    piece->from += size;
    if (piece->from == piece->to)
        release_first(queue);
}
