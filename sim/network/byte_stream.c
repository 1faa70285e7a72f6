#include "sim/network/byte_stream.h"

void segment_list_prepend(struct segment_list *list, struct segment_list *more) {
    if (more->first == NULL)
        return;
    more->last->next = list->first;
    if (list->last == NULL)
        list->last = more->last;
    list->first = more->first;
    *more = (struct segment_list){0};
}

static void segment_drop(struct segment *segment, struct object_pool *segments,
                         struct chunk_pool *chunks) {
    if (segment->chunk != NULL)
        chunk_release(chunks, segment->chunk);
    object_pool_give(segments, segment);
}

void segment_list_drop(struct segment_list *list, struct object_pool *segments,
                       struct chunk_pool *chunks) {
    while (list->first != NULL)
        segment_drop(segment_list_pop(list), segments, chunks);
}

void byte_stream_init(struct byte_stream *stream, struct connection *connection, uint32_t side,
                      struct network_path *path) {
    *stream = (struct byte_stream){.connection = connection,
                                   .side = side,
                                   .path = path,
                                   .stuck_since = INSTANT_NEVER,
                                   .arrival_due = INSTANT_NEVER};
}

static void flip_bit(struct segment *segment, uint64_t bit) {
    segment->chunk->data[segment->offset + bit / 8] ^= (uint8_t)(1u << bit % 8);
    segment->chunk->hash_is_known = 0;
}

/* Behind all that arrive earlier or at the same time, and behind the messages of these. */
static void add_in_flight(struct byte_stream *stream, struct segment *segment) {
    struct segment_list *list = &stream->in_flight;
    struct segment **place = &list->first;
    bool is_amid = stream->is_amid_message;
    if (list->last == NULL || !instant_before(segment->arrives, list->last->arrives)) {
        segment_list_append(list, segment);
        return;
    }
    while (*place != NULL && (is_amid || !instant_before(segment->arrives, (*place)->arrives))) {
        segment->arrives = instant_later(segment->arrives, (*place)->arrives);
        is_amid = (*place)->goes_on;
        place = &(*place)->next;
    }
    segment->next = *place;
    *place = segment;
    if (segment->next == NULL)
        list->last = segment;
}

/* Behind the piece of the same message that left before it. What would have come between them waits
 * for its end. */
static void add_behind(struct byte_stream *stream, struct segment *before,
                       struct segment *segment) {
    segment->arrives = instant_later(segment->arrives, before->arrives);
    segment->next = before->next;
    before->next = segment;
    if (stream->in_flight.last == before)
        stream->in_flight.last = segment;
    for (struct segment *other = segment->next;
         other != NULL && instant_before(other->arrives, segment->arrives); other = other->next) {
        other->arrives = segment->arrives;
        stream->last_arrival = instant_later(stream->last_arrival, segment->arrives);
        if (other->message == MESSAGE_BARRIER)
            stream->last_barrier = instant_later(stream->last_barrier, segment->arrives);
    }
}

/* Fast retransmit: a segment that gets through tells the sender of those that were lost before it,
 * which then need not wait for their timer. */
static void resend_early(struct byte_stream *stream, const struct departure *next) {
    if (next->timeouts > 0) {
        stream->timeouts = next->timeouts > stream->timeouts ? next->timeouts : stream->timeouts;
        return;
    }
    if (stream->timeouts == 0)
        return;
    struct instant resent =
        instant_after(next->arrives, (struct duration){stream->timeouts * next->round_trip});
    for (struct segment *held = stream->in_flight.first; held != NULL; held = held->next)
        held->arrives = instant_earlier(held->arrives, resent);
    stream->last_arrival = instant_earlier(stream->last_arrival, resent);
    stream->last_barrier = instant_earlier(stream->last_barrier, resent);
    stream->timeouts = 0;
}

/* `before` is the piece of a message that this one continues; null: it stands for itself. */
static bool depart_one(struct byte_stream *stream, struct segment *segment, struct segment *before,
                       struct instant from) {
    struct departure departure;
    const struct distribution *own = network_path_latency_of(stream->path, segment->message);
    network_path_depart(stream->path, segment->size, own, from, &departure);
    resend_early(stream, &departure);
    if (departure.flipped)
        flip_bit(segment, departure.flipped_bit);
    segment->arrives =
        instant_later(departure.arrives, own == NULL ? stream->last_arrival : stream->last_barrier);
    bool ends = segment->kind == SEGMENT_CLOSE || segment->kind == SEGMENT_RESET;
    if (ends && stream->in_flight.last != NULL)
        segment->arrives = instant_later(segment->arrives, stream->in_flight.last->arrives);
    stream->left_at = departure.left;
    if (before == NULL)
        add_in_flight(stream, segment);
    else
        add_behind(stream, before, segment);
    if (own == NULL)
        stream->last_arrival = segment->arrives;
    if (segment->message == MESSAGE_BARRIER)
        stream->last_barrier = segment->arrives;
    return !departure.lost;
}

static uint32_t next_cut(const struct byte_stream *stream, uint32_t size, struct instant from) {
    return stream->keeps_messages ? network_path_cut_by_bandwidth(stream->path, size)
                                  : network_path_cut(stream->path, size, from);
}

bool byte_stream_depart(struct byte_stream *stream, struct segment *segment, struct instant from,
                        struct object_pool *segments) {
    struct segment *before = NULL;
    if (segment->kind != SEGMENT_BYTES)
        return depart_one(stream, segment, NULL, from);
    bool arrives = true;
    for (uint32_t cut = next_cut(stream, segment->size, from); cut < segment->size;
         cut = next_cut(stream, segment->size, from)) {
        struct segment *piece = object_pool_take(segments);
        *piece = *segment;
        piece->size = cut;
        piece->goes_on = stream->keeps_messages;
        chunk_acquire(piece->chunk);
        segment->offset += cut;
        segment->size -= cut;
        arrives &= depart_one(stream, piece, before, from);
        before = stream->keeps_messages ? piece : NULL;
    }
    arrives &= depart_one(stream, segment, before, from);
    return arrives;
}

/* Adds the bytes of `next` to those of `segment`; a receiver cannot tell where the sender cut. */
static void join(struct segment *segment, struct segment *next, struct object_pool *segments,
                 struct chunk_pool *chunks) {
    if (segment->chunk == next->chunk && segment->offset + segment->size == next->offset) {
        segment->size += next->size;
    } else {
        struct chunk *joined = chunk_create(chunks, (uint64_t)segment->size + next->size);
        memcpy(joined->data, segment->chunk->data + segment->offset, segment->size);
        memcpy(joined->data + segment->size, next->chunk->data + next->offset, next->size);
        chunk_release(chunks, segment->chunk);
        segment->chunk = joined;
        segment->offset = 0;
        segment->size += next->size;
    }
    segment->goes_on = next->goes_on;
    segment_drop(next, segments, chunks);
}

struct segment *byte_stream_arrived(struct byte_stream *stream, struct instant now,
                                    struct object_pool *segments, struct chunk_pool *chunks) {
    struct segment_list *list = &stream->in_flight;
    if (list->first == NULL || instant_before(now, list->first->arrives))
        return NULL;
    struct segment *segment = segment_list_pop(list);
    while (segment->kind == SEGMENT_BYTES && list->first != NULL &&
           list->first->kind == SEGMENT_BYTES && !instant_before(now, list->first->arrives) &&
           network_path_coalesces(stream->path, now))
        join(segment, segment_list_pop(list), segments, chunks);
    stream->is_amid_message = segment->goes_on;
    return segment;
}
