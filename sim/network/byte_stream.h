/* byte_stream: what one end of a connection sends to the other, in order.
 *
 *     send --> waiting (blocked, or not open) --> in flight (each with its arrival) --> other end
 *              [bytes][bytes][close]              [connect][bytes][bytes]
 *
 * The segments in flight stand in the order of their arrivals, and the queue has a happening for
 * the first one. They arrive as they were sent, but for messages with a latency of their own
 * (struct message_latency).
 */
#ifndef DUNLIN_SIM_BYTE_STREAM_H
#define DUNLIN_SIM_BYTE_STREAM_H

#include "sim/base/object_pool.h"
#include "sim/network/network_path.h"

struct connection;

enum segment_kind {
    SEGMENT_CONNECT, /* asks the other side to accept */
    SEGMENT_ACCEPT,  /* and the answer */
    SEGMENT_BYTES,
    SEGMENT_CLOSE, /* nothing follows: the sender is done */
    SEGMENT_RESET, /* nothing follows: the sender does not know this connection */
};

struct segment {
    struct segment *next;
    struct chunk *chunk; /* of bytes; owned */
    uint32_t offset, size;
    struct instant arrives; /* once in flight */
    enum segment_kind kind;
    uint32_t message; /* the kind of the message that these bytes are; 0: not known */
    bool goes_on;     /* the next one has more of the same message: nothing comes between */
};

struct segment_list {
    struct segment *first, *last;
};

struct byte_stream {
    struct connection *connection;
    struct network_path *path;
    uint32_t side; /* whose bytes: 0 the end that connected, 1 the end that accepted */
    struct segment_list waiting, in_flight;
    struct instant last_arrival; /* of those that keep their order */
    struct instant last_barrier; /* when the last MESSAGE_BARRIER arrives */
    struct instant arrival_due;  /* when the next arrival is in the queue; INSTANT_NEVER: none is */
    struct instant left_at;      /* when the last segment left the sender's queue */
    uint64_t undrained_bytes;    /* sent since the program was last told that its queue is empty */
    struct instant stuck_since;  /* since when bytes wait unacknowledged; INSTANT_NEVER: none do */
    uint32_t timeouts;           /* as in `struct departure`, since a segment last got through */
    bool unacknowledged;         /* bytes arrived, but the way back is blocked */
    bool had_to_wait;            /* bytes waited since the program was last told */
    bool ended;                  /* a close or reset was sent: nothing may follow */
    bool drain_scheduled, patience_scheduled;
    bool is_amid_message; /* what arrived last goes on */
    bool keeps_messages;  /* some have latencies of their own; nothing comes between their pieces */
};

static inline void segment_list_append(struct segment_list *list, struct segment *segment) {
    segment->next = NULL;
    if (list->last == NULL)
        list->first = segment;
    else
        list->last->next = segment;
    list->last = segment;
}

/* The list must not be empty. */
static inline struct segment *segment_list_pop(struct segment_list *list) {
    struct segment *popped = list->first;
    list->first = popped->next;
    if (list->first == NULL)
        list->last = NULL;
    return popped;
}

/* Puts the segments of `more` before those in `list`. */
void segment_list_prepend(struct segment_list *list, struct segment_list *more);
void segment_list_drop(struct segment_list *list, struct object_pool *segments,
                       struct chunk_pool *chunks);

/* `path` leads from this side to the other. */
void byte_stream_init(struct byte_stream *stream, struct connection *connection, uint32_t side,
                      struct network_path *path);
static inline bool byte_stream_is_empty(const struct byte_stream *stream) {
    return stream->waiting.first == NULL && stream->in_flight.first == NULL;
}

/* Sends a segment at `from`, cut into several as the path asks. Takes the segment. False when one
 * of them was lost, and with it the connection. */
MUST_USE bool byte_stream_depart(struct byte_stream *stream, struct segment *segment,
                                 struct instant from, struct object_pool *segments);
/* Takes out the next segment that has arrived by `now`; null when there is none. Bytes that arrived
 * together may come as one segment. */
struct segment *byte_stream_arrived(struct byte_stream *stream, struct instant now,
                                    struct object_pool *segments, struct chunk_pool *chunks);

#endif
