#include "sim/client_line.h"

#include "engine/base/list.h"
#include "sim/network/connection.h"

enum { LARGE_READ_BYTES = 16 << 10, LINE_TIMES = 4 };

bool client_line_is_for(const struct delivery *delivery) {
    bool keeps_order = delivery->kind == EVENT_LINK_ACCEPTED ||
                       delivery->kind == EVENT_LINK_BYTES || delivery->kind == EVENT_LINK_CLOSED;
    return keeps_order && delivery->end->side == 1 &&
           delivery->end->connection->role == LINK_CLIENT;
}

void client_line_add(struct client_line *line, const struct delivery *delivery) {
    delivery_queue_push(&line->waiting, delivery);
}

void client_line_notice(struct client_line *line, struct instant monotonic) {
    for (uint32_t i = line->waiting.count; i > 0; i--) {
        struct delivery *delivery = delivery_queue_at(&line->waiting, i - 1);
        if (delivery->lined_up.nanoseconds == 0)
            delivery->lined_up = monotonic;
        else if (!line->is_reordered)
            return;
    }
    line->is_reordered = false;
}

/* A link that has died is closed with its bytes unread, and those are dropped. */
static uint64_t wanted_of(const struct delivery *delivery, const struct program *program,
                          const void *instance) {
    const struct link_end *end = delivery->end;
    bool is_gone = end->connection->generation != delivery->generation || !end->known;
    return is_gone || delivery->kind != EVENT_LINK_BYTES
               ? UINT64_MAX
               : program->wants_bytes(instance, end->link);
}

static void take_out(struct delivery_queue *queue, uint32_t index) {
    for (; index > 0; index--)
        *delivery_queue_at(queue, index) = *delivery_queue_at(queue, index - 1);
    (void)delivery_queue_pop(queue);
}

/* The daemon reads a socket once, and then the others. Without this, one client with megabytes in
 * the line would hold up all that came after it. */
static void send_to_the_back(struct client_line *line, const struct link_end *end) {
    struct delivery_queue *waiting = &line->waiting;
    LIST_OF(struct delivery) own = {0};
    for (uint32_t left = waiting->count; left > 0; left--) {
        struct delivery delivery = delivery_queue_pop(waiting);
        if (delivery.end == end)
            *LIST_ADD(&own) = delivery;
        else
            delivery_queue_push(waiting, &delivery);
    }
    for (uint32_t i = 0; i < own.count; i++)
        delivery_queue_push(waiting, &own.items[i]);
    line->is_reordered |= own.count > 0;
    LIST_DEINIT(&own);
}

static bool take_wanted(struct delivery_queue *waiting, const struct program *program,
                        const void *instance, struct delivery *next) {
    for (uint32_t i = 0; i < waiting->count; i++) {
        struct delivery *delivery = delivery_queue_at(waiting, i);
        uint64_t wanted = wanted_of(delivery, program, instance);
        if (wanted == 0)
            continue;
        *next = *delivery;
        if (wanted >= delivery->size) {
            take_out(waiting, i);
            return true;
        }
        next->size = (uint32_t)wanted;
        chunk_acquire(delivery->chunk);
        delivery->offset += next->size;
        delivery->size -= next->size;
        return true;
    }
    return false;
}

/* With less, commands would wait in the sockets, where the node can neither see nor refuse them. */
static struct duration length_of_turn(const struct client_line *line, struct instant now) {
    struct duration share = {LINE_TIMES * duration_between(line->others_began, now).nanoseconds};
    return line->others_began.nanoseconds != 0 && share.nanoseconds > CLIENT_LINE_TURN.nanoseconds
               ? share
               : CLIENT_LINE_TURN;
}

bool client_line_next(struct client_line *line, struct delivery_queue *inbox,
                      const struct program *program, const void *instance, struct instant now,
                      struct delivery *next) {
    if (line->others_left == 0) {
        if (line->turn_ends.nanoseconds == 0)
            line->turn_ends = instant_after(now, length_of_turn(line, now));
        bool is_their_turn =
            inbox->count == 0 || (instant_before(now, line->turn_ends) &&
                                  delivery_queue_at(inbox, 0)->kind != EVENT_START);
        if (is_their_turn && take_wanted(&line->waiting, program, instance, next)) {
            if (next->kind == EVENT_LINK_BYTES && next->size >= LARGE_READ_BYTES)
                send_to_the_back(line, next->end);
            return true;
        }
        line->turn_ends = (struct instant){0};
        line->others_left = inbox->count;
        line->others_began =
            inbox->count > 0 && line->waiting.count > 0 ? now : (struct instant){0};
    }
    if (line->others_left == 0)
        return false;
    line->others_left--;
    *next = delivery_queue_pop(inbox);
    return true;
}

void client_line_clear(struct client_line *line, struct chunk_pool *chunks) {
    delivery_queue_clear(&line->waiting, chunks);
    *line = (struct client_line){.waiting = line->waiting};
}
